package com.jitrace.app.channel.casefacts;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a code was checked.
 *
 * @param area a city, region or country, or "" when it is not known
 * @param guessed whether it comes from the network address and not from the consumer
 */
public record CheckPlace(String area, boolean guessed) {
    private static final int NAMED_PLACES_MAX = 10;
    private static final String GUESS = "~";

    /** Reads the first places of what {@link #write} wrote. */
    public static List<CheckPlace> read(String stored) {
        return Stream.of(stored.split(" "))
                .map(word -> new CheckPlace(word.replace(GUESS, ""), word.endsWith(GUESS)))
                .filter(place -> !place.area().isEmpty())
                .limit(NAMED_PLACES_MAX)
                .toList();
    }

    public static String write(List<CheckPlace> places) {
        return places.stream()
                .map(place -> place.area() + (place.guessed() ? GUESS : ""))
                .collect(Collectors.joining(" "));
    }

    /** The ISO 3166 code, or "". */
    public String region() {
        return AreaHierarchy.region(area);
    }

    /** The city or county, or "". */
    public String division() {
        return AdministrativeDivisions.known(area) ? area : "";
    }

    /** The same places without their cities. */
    public static List<CheckPlace> regions(List<CheckPlace> places) {
        return places.stream()
                .map(place -> new CheckPlace(place.region(), place.guessed()))
                .distinct()
                .toList();
    }

    public String in(Texts text) {
        if (area.isEmpty()) {
            return text.say("case.no-place");
        }
        String name = Regions.name(area, text.language());
        return guessed ? text.say("case.guessed", name) : name;
    }
}
