package com.jitrace.app.geo;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A town outside mainland China, like {@code FR-ARA.lyon}, or the part of its country within a radius of it, like {@code FR-ARA.lyon+50}.
 *
 * @param townCode the code without a radius
 * @param kilometres the radius, or 0
 * @param regions the ISO 3166 areas that it touches
 */
record TownArea(Cities.Located town, String townCode, int kilometres, List<String> regions) {

    static final int RADIUS_KILOMETRES_MAX = 500;

    private static final Pattern CODE =
            Pattern.compile("([A-Z]{2}(?:-[A-Z0-9]{1,3})?)\\.([a-z0-9]{1,50})(?:\\+([1-9][0-9]{0,2}))?");
    private static final int CACHED_CODES_MAX = 20_000;
    private static final Cache<String, Optional<TownArea>> BY_CODE = Caffeine.newBuilder()
            .maximumSize(CACHED_CODES_MAX)
            .executor(Runnable::run)
            .build();

    static Optional<TownArea> of(String code) {
        return code.indexOf('.') < 0 || code.length() > AdministrativeDivisions.CODE_CHARACTERS_MAX
                ? Optional.empty()
                : BY_CODE.get(code, TownArea::read);
    }

    /** Empty in China, whose divisions have official codes, and for the few names that cannot be written in ASCII. */
    static Optional<String> codeOf(Cities.City city) {
        return Optional.of(city.area() + "." + SpellingNormaliser.fold(city.name()))
                .filter(code -> !code.startsWith("CN") && CODE.matcher(code).matches());
    }

    private static Optional<TownArea> read(String code) {
        Matcher parts = CODE.matcher(code);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int kilometres = parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3));
        String townCode = parts.group(1) + "." + parts.group(2);
        return Cities.located(parts.group(2))
                .filter(town -> kilometres <= RADIUS_KILOMETRES_MAX
                        && codeOf(town.city()).equals(Optional.of(townCode)))
                .findFirst()
                .map(town -> new TownArea(town, townCode, kilometres, regionsAround(town, kilometres)));
    }

    private static List<String> regionsAround(Cities.Located town, int kilometres) {
        return (kilometres == 0 ? Stream.of(town) : Cities.around(town, kilometres))
                .map(one -> one.city().area())
                .distinct()
                .sorted()
                .toList();
    }

    /** The kilometres between the two towns, if they are in one country. */
    double kilometresTo(TownArea other) {
        return town.city().country().equals(other.town.city().country())
                ? ImplausibleTravel.kilometres(town.point(), other.town.point())
                : Double.POSITIVE_INFINITY;
    }

    boolean contains(TownArea other) {
        return kilometresTo(other) + other.kilometres <= kilometres;
    }

    /** @param area of ISO 3166 */
    boolean liesIn(String area) {
        return (kilometres == 0 && area.equals(town.part()))
                || regions.stream().allMatch(region -> AreaHierarchy.contains(area, region));
    }

    String shortName(Language language) {
        String name = town.city().name(language);
        return kilometres == 0 ? name : name + " + " + kilometres + " km";
    }

    String name(Language language) {
        return kilometres > 0
                ? shortName(language)
                : Regions.withCity(town.city().name(), town.city().area(), language);
    }
}
