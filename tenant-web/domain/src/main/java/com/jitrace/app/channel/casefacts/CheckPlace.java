package com.jitrace.app.channel.casefacts;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a code was checked.
 *
 * @param region ISO 3166-2, or "" when it is not known
 * @param guessed whether it comes from the network address and not from the consumer
 */
public record CheckPlace(String region, boolean guessed) {
    private static final int NAMED_PLACES_MAX = 10;
    private static final String GUESS = "~";

    /** Reads the first places of what {@link #write} wrote. */
    public static List<CheckPlace> read(String stored) {
        return Stream.of(stored.split(" "))
                .map(word -> new CheckPlace(word.replace(GUESS, ""), word.endsWith(GUESS)))
                .filter(place -> !place.region().isEmpty())
                .limit(NAMED_PLACES_MAX)
                .toList();
    }

    public static String write(List<CheckPlace> places) {
        return places.stream()
                .map(place -> place.region() + (place.guessed() ? GUESS : ""))
                .collect(Collectors.joining(" "));
    }

    public String in(Texts text) {
        if (region.isEmpty()) {
            return text.say("case.no-place");
        }
        String name = Regions.name(region, text.language());
        return guessed ? text.say("case.guessed", name) : name;
    }
}
