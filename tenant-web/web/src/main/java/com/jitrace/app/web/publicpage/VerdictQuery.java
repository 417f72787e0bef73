package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.ConsumerPlaceCodeParser;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.Countries;
import com.jitrace.app.geo.NearestTownFinder;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Languages;
import com.jitrace.app.web.rest.RequestValidation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a program sends beside the code when it asks for a verdict. Unlike a page, a program is refused if its place is not valid. */
public record VerdictQuery(CheckLocation location, Language language, Optional<Tap> tap) {
    private static final String REGION = "[A-Z]{2}-[A-Z0-9]{1,3}";

    /** Stands for "no GTIN" in an address, for codes whose page is /c/…. */
    private static final String NO_GTIN = "0".repeat(14);

    /** The message that an NFC tag has put into its link, with its signature. */
    public record Tap(String data, String mac) {}

    public static Optional<String> namedGtin(String digits) {
        return Optional.of(digits).filter(given -> !given.equals(NO_GTIN));
    }

    public static VerdictQuery at(CheckLocation location) {
        return new VerdictQuery(location, Language.ENGLISH, Optional.empty());
    }

    static VerdictQuery of(Function<String, @Nullable String> parameters) {
        return of(
                parameters.apply("region"),
                parameters.apply("division"),
                parameters.apply("near"),
                parameters.apply("lang"),
                parameters.apply("e"),
                parameters.apply("c"));
    }

    /** Reads the parameters of an address, of which each may be missing. */
    public static VerdictQuery of(
            @Nullable String region,
            @Nullable String division,
            @Nullable String near,
            @Nullable String language,
            @Nullable String tapData,
            @Nullable String tapMac) {
        return new VerdictQuery(
                location(
                                Optional.ofNullable(region),
                                Optional.ofNullable(division),
                                Optional.ofNullable(near).map(codes -> List.of(codes.split(",", -1))))
                        .orElse(CheckLocation.NONE),
                Optional.ofNullable(language).flatMap(Languages::ofConsumer).orElse(Language.ENGLISH),
                tapData == null || tapMac == null ? Optional.empty() : Optional.of(new Tap(tapData, tapMac)));
    }

    /** Empty if the request has none of the three. */
    public static Optional<CheckLocation> location(
            Optional<String> region, Optional<String> division, Optional<List<String>> near) {
        if (near.isPresent()) {
            return Optional.of(ConsumerPlaceCodeParser.near(near.get())
                    .orElseThrow(() -> RequestValidation.refuse(
                            "DIVISION",
                            "\"near\" takes 1 to " + NearestTownFinder.CITIES_MAX
                                    + " codes of prefectures, towns or regions, like CN-4405.")));
        } else if (region.isPresent() && !region.get().matches(REGION) && !Countries.known(region.get())) {
            throw RequestValidation.refuse("REGION", "The region must be an ISO 3166-2 code like DE-HH.");
        } else if (division.isEmpty()) {
            return region.map(CheckLocation::named);
        }
        return Optional.of(
                ConsumerPlaceCodeParser.ofDivision(division.get())
                        .filter(named -> AreaHierarchy.contains(region.orElse("*"), named.area()))
                        .orElseThrow(
                                () -> RequestValidation.refuse(
                                        "DIVISION",
                                        "The division must be the code of a prefecture, county or town like CN-4405, in the region if one is sent.")));
    }
}
