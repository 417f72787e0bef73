package com.jitrace.app.web.publicpage;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Language;
import java.util.List;

/** The lists from which a consumer chooses a place: the provinces of a country, and then the cities of one. */
public final class ConsumerPlaceChoices {
    private static final int CITIES_MAX = 40;
    private static final int CACHED_LISTS_MAX = 500;

    private record AreaIn(String area, Language language) {}

    /** Each item's page has a list, and making it costs more than the verdict. */
    private static final Cache<AreaIn, List<Regions.Choice>> LISTS = Caffeine.newBuilder()
            .maximumSize(CACHED_LISTS_MAX)
            .executor(Runnable::run)
            .build();

    private ConsumerPlaceChoices() {}

    /** The first level of ISO 3166-2, by name; empty for an unknown country. */
    public static List<Regions.Choice> provinces(String country, Language language) {
        return LISTS.get(
                new AreaIn(country, language),
                missing -> Regions.of(country, language).stream()
                        .filter(region ->
                                AreaHierarchy.withParents(region.code()).size() == 1)
                        .toList());
    }

    /** The counties of a city; a city without any stands for itself. */
    public static List<Regions.Choice> counties(String city, Language language) {
        List<String> counties = AdministrativeDivisions.countiesIn(city);
        return (counties.isEmpty() ? List.of(city) : counties)
                .stream()
                        .filter(AdministrativeDivisions::known)
                        .map(county -> new Regions.Choice(county, Regions.shortName(county, language)))
                        .toList();
    }

    /** The capital or the largest first; empty for a province that is itself a city, like Beijing. */
    public static List<Regions.Choice> cities(String province, Language language) {
        return LISTS.get(
                new AreaIn(province, language),
                missing -> AdministrativeDivisions.citiesIn(province).stream()
                        .filter(city -> !city.equals(province))
                        .limit(CITIES_MAX)
                        .map(city -> new Regions.Choice(city, Regions.shortName(city, language)))
                        .toList());
    }
}
