package com.jitrace.app.geo;

import java.util.List;
import java.util.stream.Stream;

/**
 * Where a consumer checks an item. It never has coordinates.
 *
 * @param area a country, a region or a division; "" if the consumer did not say
 * @param nearby further cities in which the consumer may be, because a position near a border does not tell
 * @param located whether it comes from the phone's position, and was not typed
 */
public record CheckLocation(String area, List<String> nearby, boolean located) {

    public static final CheckLocation NONE = named("");

    public CheckLocation {
        nearby = List.copyOf(nearby);
    }

    public static CheckLocation named(String area) {
        return new CheckLocation(area, List.of(), false);
    }

    /** @param cities as {@link NearestTownFinder#near} gives them, the nearest first */
    public static CheckLocation located(List<String> cities) {
        return cities.isEmpty()
                ? NONE
                : new CheckLocation(
                        cities.getFirst(),
                        cities.stream()
                                .limit(NearestTownFinder.CITIES_MAX)
                                .skip(1)
                                .toList(),
                        true);
    }

    public boolean isEmpty() {
        return area.isEmpty();
    }

    /** ISO 3166, or "". */
    public String region() {
        return AreaHierarchy.region(area);
    }

    /** "" if only a region or a country is known. */
    public String division() {
        return AdministrativeDivisions.known(area) ? area : "";
    }

    /** Each area in which the consumer may be. */
    public Stream<String> areas() {
        return isEmpty() ? Stream.empty() : Stream.concat(Stream.of(area), nearby.stream());
    }
}
