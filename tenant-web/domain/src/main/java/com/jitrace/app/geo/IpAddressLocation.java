package com.jitrace.app.geo;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an address database or a proxy says about where an address is.
 *
 * @param country ISO 3166-1, or ""
 * @param divisions codes or names of the divisions of that country, the largest first
 * @param point only if it is exact enough to tell a region
 */
public record IpAddressLocation(String country, List<String> divisions, Optional<Cities.Point> point) {
    public IpAddressLocation {
        country = country.strip().toUpperCase(Locale.ROOT);
        divisions = List.copyOf(divisions);
    }

    /** The ISO 3166-2 region, or the country if no more is known. */
    public Optional<String> region() {
        if (!Countries.asRegion(country).isEmpty()) {
            return Optional.of(Countries.asRegion(country));
        }
        return divisions.stream()
                .flatMap(division -> division(division.strip()).stream())
                .findFirst()
                .or(() -> point.flatMap(at -> Cities.nearest(at.latitude(), at.longitude()))
                        .map(Cities.City::region)
                        .filter(this::isInCountry))
                .or(() -> country.isEmpty()
                        ? divisions.stream().filter(Countries::known).findFirst()
                        : Optional.of(country).filter(Countries::known));
    }

    private Optional<String> division(String codeOrName) {
        String upper = codeOrName.toUpperCase(Locale.ROOT);
        Optional<String> code = Stream.of(country + "-" + upper, upper)
                .filter(this::isInCountry)
                .findFirst();
        if (code.isPresent() || country.isEmpty() || codeOrName.isEmpty()) {
            return code;
        }
        List<String> named =
                Regions.named(codeOrName).stream().filter(this::isInCountry).toList();
        return Regions.outermost(named);
    }

    private boolean isInCountry(String region) {
        return Regions.known(region) && (country.isEmpty() || region.startsWith(country + "-"));
    }
}
