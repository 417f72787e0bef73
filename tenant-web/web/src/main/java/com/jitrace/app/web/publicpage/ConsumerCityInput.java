package com.jitrace.app.web.publicpage;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.Countries;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.geo.UnresolvedPlaceInput;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a consumer has typed for a place. Nothing is recorded from it and the page names the result, so a city far larger than its namesakes needs no question. */
record ConsumerCityInput(String text) {
    private static final int CANDIDATES_MAX = 8;

    /** The area that the text names; empty when there is none, or the consumer must choose. */
    Optional<String> area() {
        Optional<String> certain = new UnresolvedPlaceInput(text, "").area();
        if (certain.filter(this::isOfficialChineseName).isPresent()) {
            return certain;
        } else if (!chineseChoices().isEmpty()) {
            return Optional.empty();
        }
        int found = namesakes().size();
        // without a namesake it is a text like "Paris, France"
        return certain.filter(area -> Countries.known(area) || found <= 1)
                .or(this::dominant)
                .map(area -> Regions.known(area)
                        ? AdministrativeDivisions.of(area, text).orElse(area)
                        : area);
    }

    /** The areas that it may mean. */
    List<String> candidates() {
        List<String> official = chineseChoices();
        return official.isEmpty() ? namesakes() : official;
    }

    private List<String> chineseChoices() {
        return new UnresolvedPlaceInput(text, "")
                .choices().stream().filter(this::isOfficialChineseName).toList();
    }

    private boolean isOfficialChineseName(String area) {
        return AreaHierarchy.country(area).equals("CN") && text.codePoints().anyMatch(Character::isIdeographic);
    }

    /** At most one for each region. */
    private List<String> namesakes() {
        Map<String, String> byRegion = new LinkedHashMap<>();
        Regions.named(text).forEach(region -> byRegion.put(region, region));
        Cities.named(text).stream()
                .filter(city -> !city.region().isEmpty())
                .forEach(city -> byRegion.computeIfAbsent(
                        city.region(),
                        region ->
                                AdministrativeDivisions.of(region, city.name()).orElse(region)));
        return byRegion.values().stream().limit(CANDIDATES_MAX).toList();
    }

    /** Not where a country or another region has the name too, like Washington. A part of a region, like the département Paris, has no cities of its own. */
    private Optional<String> dominant() {
        List<String> regions =
                Regions.named(text).stream().filter(Cities::existIn).toList();
        return Cities.dominantRegion(text)
                .filter(region -> regions.isEmpty() || regions.contains(region))
                .filter(region -> Countries.named(text).map(region::startsWith).orElse(true));
    }
}
