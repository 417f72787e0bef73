package com.jitrace.app.geo;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Places below the regions of ISO 3166-2: China's prefectures ({@code CN-4405}) and counties ({@code CN-440514}), and elsewhere a town ({@code
 * FR-ARA.lyon}) or a town with a radius in kilometres ({@code FR-ARA.lyon+50}). The chain never has these codes.
 *
 * <p>A <em>city</em> is what a position can tell: a prefecture, a county that its province governs directly, a town outside China, or a region
 * that is itself a city, like {@code CN-BJ}.
 */
public final class AdministrativeDivisions {

    public static final int CODE_CHARACTERS_MAX = 64;
    public static final int RADIUS_KILOMETRES_MAX = TownArea.RADIUS_KILOMETRES_MAX;

    /** Outside China, a position leads to the nearest larger town, which can be so far away. */
    private static final int NEIGHBOUR_KILOMETRES_MAX = 30;

    private static final Set<String> CITY_REGIONS = Set.of("CN-HK", "CN-MO");
    private static final int PROPOSALS_MAX = 12;
    private static final int CACHED_PLACES_MAX = 20_000;

    private record Recorded(String region, String city) {}

    /** Each check of an item asks for the places of its whole journey. */
    private static final Cache<Recorded, Optional<String>> BY_PLACE = Caffeine.newBuilder()
            .maximumSize(CACHED_PLACES_MAX)
            .executor(Runnable::run)
            .build();

    private static final class Indexed {
        private static final Map<String, List<ChineseDivision>> BY_ENGLISH_NAME = ChineseDivision.all()
                .filter(division -> !division.isProvince())
                .collect(Collectors.groupingBy(division -> SpellingNormaliser.fold(division.english())));
        private static final Map<String, List<String>> COUNTIES = ChineseDivision.all()
                .filter(division -> division.isCounty() && !division.isCity())
                .collect(Collectors.groupingBy(
                        county -> county.city().code(),
                        Collectors.mapping(ChineseDivision::code, Collectors.toUnmodifiableList())));
    }

    private AdministrativeDivisions() {}

    /** Whether it is the code of a division; countries and regions are none. */
    public static boolean known(String code) {
        return chinese(code).isPresent() || TownArea.of(code).isPresent();
    }

    static Optional<ChineseDivision> chinese(String code) {
        return code.length() > "CN-GD".length()
                ? ChineseDivision.of(code).filter(division -> !division.isProvince())
                : Optional.empty();
    }

    /** The division of a recorded place, by the text of its city; empty if the text names none in that region. */
    public static Optional<String> of(String region, String city) {
        return region.isEmpty() || city.isBlank()
                ? Optional.empty()
                : BY_PLACE.get(new Recorded(AreaHierarchy.fromChain(region), city), AdministrativeDivisions::find);
    }

    private static Optional<String> find(Recorded place) {
        Optional<ChineseDivision> province = ChineseDivision.of(place.region());
        if (province.isEmpty()) {
            return Cities.located(place.city())
                    .filter(town -> AreaHierarchy.overlap(
                            place.region(), town.part().isEmpty() ? town.city().area() : town.part()))
                    .findFirst()
                    .filter(town -> Regions.known(place.region())
                            || town.city().region().isEmpty())
                    .flatMap(town -> TownArea.codeOf(town.city()));
        }
        ChineseAddress address = ChineseAddress.read(place.city(), province);
        return (address.meanings().isEmpty()
                        ? inEnglish(place.city(), province.get()).or(() -> byTown(place.city(), province.get()))
                        : address.certain())
                .filter(division -> !division.isProvince())
                .map(ChineseDivision::code);
    }

    /** Reads "Shantou" and "Chaonan District, Shantou". */
    static Optional<ChineseDivision> inEnglish(String text, ChineseDivision within) {
        ChineseDivision found = within;
        for (String part : List.of(text.split(",", 3)).reversed()) {
            ChineseDivision outer = found;
            String name =
                    SpellingNormaliser.fold(part.replaceFirst("(?i) (city|shi|district|county|prefecture)\\s*$", ""));
            List<ChineseDivision> named = Indexed.BY_ENGLISH_NAME.getOrDefault(name, List.of()).stream()
                    .filter(division -> outer.contains(division) && !outer.equals(division))
                    .toList();
            List<ChineseDivision> cities =
                    named.stream().filter(ChineseDivision::isCity).toList();
            List<ChineseDivision> best = cities.isEmpty() ? named : cities;
            found = best.size() == 1 ? best.getFirst() : found;
        }
        return Optional.of(found).filter(division -> !division.equals(within));
    }

    /** Several have the same name in Latin letters, like Yulin. */
    static List<String> chineseCitiesCalled(String english) {
        return Indexed.BY_ENGLISH_NAME.getOrDefault(SpellingNormaliser.fold(english), List.of()).stream()
                .filter(ChineseDivision::isCity)
                .map(ChineseDivision::code)
                .toList();
    }

    /** A township, or a city under another spelling, counts for the city in which it lies. */
    private static Optional<ChineseDivision> byTown(String name, ChineseDivision province) {
        List<ChineseDivision> cities = Cities.located(name)
                .filter(town -> town.city().region().equals(province.code()))
                .flatMap(town -> NearestTownFinder.near(
                                town.point().latitude(), town.point().longitude())
                        .stream()
                        .limit(1))
                .distinct()
                .flatMap(code -> ChineseDivision.of(code).stream())
                .toList();
        return cities.size() == 1 ? Optional.of(cities.getFirst()).filter(province::contains) : Optional.empty();
    }

    /** Suggestions for an incomplete text: China's provinces and divisions whose name or address begins with it, the counties last. */
    public static List<String> proposals(String typed) {
        String wanted = SpellingNormaliser.fold(typed);
        return wanted.length() < 2
                ? List.of()
                : ChineseDivision.all()
                        .filter(division -> ChineseAddress.hasChinese(wanted)
                                ? division.name().startsWith(wanted)
                                        || division.chineseInProvince().startsWith(wanted)
                                        || (division.province().name() + division.chineseInProvince())
                                                .startsWith(wanted)
                                : division.isCity()
                                        && SpellingNormaliser.fold(division.english())
                                                .startsWith(wanted))
                        .sorted(Comparator.comparing(ChineseDivision::isCounty))
                        .limit(PROPOSALS_MAX)
                        .map(ChineseDivision::code)
                        .toList();
    }

    /** The city of a county or of a radius; any other area stays as it is. */
    public static String city(String area) {
        return chinese(area)
                .map(division -> division.city().code())
                .or(() -> TownArea.of(area).map(TownArea::townCode))
                .orElse(area);
    }

    public static boolean isCity(String area) {
        return CITY_REGIONS.contains(area)
                || ChineseDivision.of(area).filter(ChineseDivision::isCity).isPresent()
                || TownArea.of(area).filter(town -> town.kilometres() == 0).isPresent();
    }

    /** Whether it is a part of a city, which only a typed place can tell. */
    public static boolean isCounty(String area) {
        return chinese(area).filter(division -> !division.isCity()).isPresent();
    }

    /** The cities of a region or country: in China in their official order, which begins with the capital; elsewhere the largest first. */
    public static List<String> citiesIn(String area) {
        String code = AreaHierarchy.fromChain(area);
        Stream<String> cities = code.startsWith("CN")
                ? Stream.concat(
                        ChineseDivision.all().filter(ChineseDivision::isCity).map(ChineseDivision::code),
                        CITY_REGIONS.stream().sorted())
                : Cities.large()
                        .filter(town -> town.city().country().equals(AreaHierarchy.country(code)))
                        .sorted(Comparator.comparingInt(town -> -town.inhabitants()))
                        .flatMap(town -> TownArea.codeOf(town.city()).stream())
                        .distinct();
        return cities.filter(city -> AreaHierarchy.contains(code, city)).toList();
    }

    /** The counties of a Chinese city in their official order; empty for any other area, and for a city that has none, like Dongguan. */
    public static List<String> countiesIn(String city) {
        return Indexed.COUNTIES.getOrDefault(city, List.of());
    }

    /** The capital of a Chinese province; elsewhere the region's largest town. */
    public static Optional<String> capital(String region) {
        return citiesIn(region).stream().findFirst();
    }

    /** The seat of a division, or the middle of a region or country. */
    public static Optional<Cities.Point> centre(String area) {
        return ChineseDivision.of(area)
                .filter(division -> !division.isProvince() || division.isMunicipality())
                .map(ChineseDivision::centre)
                .or(() -> TownArea.of(area).map(town -> town.town().point()))
                .or(() -> area.isEmpty() ? Optional.empty() : Cities.centre(area));
    }

    /** The distance between the centres of two areas. */
    public static OptionalDouble kilometres(String area, String other) {
        return centre(area)
                .flatMap(one -> centre(other).map(two -> OptionalDouble.of(ImplausibleTravel.kilometres(one, two))))
                .orElse(OptionalDouble.empty());
    }

    /** Whether two different cities touch each other. */
    public static boolean areNeighbours(String city, String other) {
        return !city(city).equals(city(other)) && isNextTo(city(city), city(other));
    }

    /** Whether a city lies so near to an area that a position in that area can be taken for it. */
    public static boolean isNextTo(String area, String city) {
        Optional<TownArea> town = TownArea.of(area);
        if (town.isPresent()) {
            return TownArea.of(city)
                    .filter(other ->
                            town.get().kilometresTo(other) <= town.get().kilometres() + NEIGHBOUR_KILOMETRES_MAX)
                    .isPresent();
        }
        return ChineseDivision.of(city).stream()
                .flatMap(division -> division.neighbours().stream())
                .anyMatch(neighbour -> AreaHierarchy.overlap(area, neighbour));
    }
}
