package com.jitrace.app.consumer.verification;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.NearestTownFinder;
import java.util.List;
import java.util.Optional;

/** Reads the codes by which pages and programs say where a consumer is. */
public final class ConsumerPlaceCodeParser {
    private ConsumerPlaceCodeParser() {}

    /** A prefecture, county or town that the consumer named; empty for any other code. A radius is for territories only. */
    public static Optional<CheckLocation> ofDivision(String code) {
        return Optional.of(code).filter(ConsumerPlaceCodeParser::isDivision).map(CheckLocation::named);
    }

    /** The cities or regions that a device found around its position, the nearest first; empty if one is unknown, or a county. */
    public static Optional<CheckLocation> near(List<String> codes) {
        boolean valid = !codes.isEmpty()
                && codes.size() <= NearestTownFinder.CITIES_MAX
                && codes.stream()
                        .allMatch(code -> AreaHierarchy.known(code)
                                || (isDivision(code) && AdministrativeDivisions.isCity(code)));
        return valid
                ? Optional.of(CheckLocation.located(
                        codes.stream().map(AreaHierarchy::fromChain).distinct().toList()))
                : Optional.empty();
    }

    private static boolean isDivision(String code) {
        return !code.contains("+") && AdministrativeDivisions.known(code);
    }
}
