package com.jitrace.app.consumer.verification;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.jitrace.app.consumer.scananalysis.ItemExpectedLocation;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.geo.Regions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The consumer's place beside those of the item, as far as a stranger may see them.
 *
 * @param lastPlace the area of the sale or, before a sale, of the last entry that names one; or ""
 * @param shipped whether the unsold item is with a partner, or on its way there
 * @param territory of that partner; empty if the brand hides it
 * @param territoryHidden whether the brand hides its partners' territories
 */
public record PlaceComparison(
        CheckLocation consumer, String lastPlace, boolean shipped, Set<String> territory, boolean territoryHidden) {
    public static final PlaceComparison NONE = new PlaceComparison(CheckLocation.NONE, "", false, Set.of(), false);

    private static final int ROUNDED_TO_KILOMETRES = 10;
    private static final int CACHED_REGIONS_MAX = 500;

    /** Finding them goes through all towns. */
    private static final LoadingCache<String, List<String>> CITIES = Caffeine.newBuilder()
            .maximumSize(CACHED_REGIONS_MAX)
            .executor(Runnable::run)
            .build(AdministrativeDivisions::citiesIn);

    public PlaceComparison {
        territory = Set.copyOf(territory);
    }

    /** How far the consumer is from an area, between the centres of cities. */
    public record Distance(String area, long kilometres) {}

    /** For an item without recorded places. */
    public static PlaceComparison at(String area) {
        return new PlaceComparison(CheckLocation.named(area), "", false, Set.of(), false);
    }

    static PlaceComparison of(VerdictItemFacts facts, CheckLocation consumer) {
        ItemExpectedLocation way = facts.way();
        boolean shipped = way.withPartner() && facts.sale().isEmpty();
        return new PlaceComparison(
                consumer,
                facts.lastPlace(),
                shipped,
                shipped && !way.territoryHidden() ? way.territory() : Set.of(),
                way.territoryHidden());
    }

    /** The areas for which the item was shipped, the nearest to the consumer first. A county could give its dealer away, so its prefecture stands for it. */
    public List<String> destination() {
        return AreaHierarchy.withoutParts(List.copyOf(territory)).stream()
                .filter(area -> !area.equals("*"))
                .map(area -> AdministrativeDivisions.isCounty(area) ? AdministrativeDivisions.city(area) : area)
                .distinct()
                .sorted(Comparator.comparing((String area) -> !AreaHierarchy.overlap(area, consumer.area()))
                        .thenComparingDouble(this::kilometresToCentre)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** The country in which a consumer most likely checks the item, or "". */
    public String country() {
        String last = AreaHierarchy.country(lastPlace);
        return AreaHierarchy.overlap(territory, last)
                ? last
                : territory.stream()
                        .filter(area -> !area.equals("*"))
                        .map(AreaHierarchy::country)
                        .min(Comparator.naturalOrder())
                        .orElse(last);
    }

    /** To the destination, else to the last place. Empty inside the destination, within the same city, and for a place too wide to measure from. */
    public Optional<Distance> distance() {
        if (!consumer.located() && !AdministrativeDivisions.isCity(AdministrativeDivisions.city(consumer.area()))) {
            return Optional.empty();
        }
        List<String> destination = destination();
        if (AreaHierarchy.overlap(destination, consumer.area())) {
            return Optional.empty();
        }
        String last = AdministrativeDivisions.city(lastPlace);
        return destination.stream()
                .findFirst()
                .filter(area -> !isCountry(area))
                .or(() -> Optional.of(last).filter(area -> !area.isEmpty() && !isCountry(area)))
                .filter(area -> !AreaHierarchy.overlap(area, consumer.area()))
                .flatMap(this::distanceTo);
    }

    /** A region is as far away as its nearest city. */
    private Optional<Distance> distanceTo(String area) {
        return Stream.concat(Stream.of(area), Regions.known(area) ? CITIES.get(area).stream() : Stream.empty())
                .map(this::kilometresToCentre)
                .filter(Double::isFinite)
                .min(Comparator.naturalOrder())
                .map(kilometres -> Math.round(kilometres / ROUNDED_TO_KILOMETRES) * ROUNDED_TO_KILOMETRES)
                .filter(rounded -> rounded > 0)
                .map(rounded -> new Distance(AdministrativeDivisions.city(area), rounded));
    }

    private double kilometresToCentre(String area) {
        return consumer.isEmpty()
                ? Double.POSITIVE_INFINITY
                : AdministrativeDivisions.kilometres(consumer.area(), area).orElse(Double.POSITIVE_INFINITY);
    }

    private static boolean isCountry(String area) {
        return area.equals(AreaHierarchy.country(area));
    }
}
