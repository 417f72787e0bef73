package com.jitrace.app.geo;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds cities offline, by name or by coordinates (GeoNames, CC-BY; see places-licence.txt). The data are loaded at the first use. */
public final class Cities {
    private static final int FOUND_MAX = 8;
    private static final int DOMINANT_FACTOR = 10;
    private static final int DOMINANT_INHABITANTS_MIN = 100_000;
    private static final int CELLS_PER_DEGREE = 4;
    private static final double KILOMETRES_MAX = 60;
    private static final double KILOMETRES_PER_DEGREE = 111.2;

    private Cities() {}

    /**
     * One city.
     *
     * @param chinese its name in Chinese, or ""
     * @param country ISO 3166-1
     * @param region ISO 3166-2, or "" in a country without regions
     */
    public record City(String name, String chinese, String country, String region) {
        /** In Chinese, a town of China without a known Chinese name has that of its prefecture. */
        public String name(Language language) {
            if (!language.equals(Language.CHINESE)) {
                return name;
            }
            return chinese.isEmpty()
                    ? AdministrativeDivisions.of(region, name)
                            .flatMap(AdministrativeDivisions::chinese)
                            .map(ChineseDivision::name)
                            .orElse(name)
                    : chinese;
        }

        /** Its region, or its country if that has none. */
        String area() {
            return region.isEmpty() ? country : region;
        }

        /** The region's name, or the country's. */
        public String where(Language language) {
            return region.isEmpty() ? Regions.countryName(country, language) : Regions.name(region, language);
        }
    }

    /** A point in degrees. */
    public record Point(double latitude, double longitude) {}

    /**
     * A city of GeoNames with its position.
     *
     * @param part the second level of ISO 3166-2, or ""
     * @param inhabitants 0 below 15,000
     */
    record Located(City city, String part, Point point, int inhabitants) {}

    /**
     * @param part the second level of ISO 3166-2, or ""
     * @param names its names without accents and case; Chinese ones without the character for "city"
     */
    private record Entry(City city, String part, List<String> names, float latitude, float longitude) {

        boolean beginsWith(String wanted) {
            return names.stream().anyMatch(name -> name.startsWith(wanted));
        }
    }

    private static final class Loaded {
        private static final List<Entry> ALL = load();
        private static final Map<String, Point> CENTRES = ALL.stream()
                .filter(e -> !e.city().region().isEmpty())
                .collect(Collectors.groupingBy(
                        e -> e.city().region(),
                        Collectors.teeing(
                                Collectors.averagingDouble(Entry::latitude),
                                Collectors.averagingDouble(Entry::longitude),
                                Point::new)));
    }

    private static final class Indexed {
        private static final CityNames NAMES =
                new CityNames(Loaded.ALL.stream().map(Entry::names).toList());
    }

    /** For proposals: cities with this name, or else those whose names begin with it; accents and case are ignored. */
    public static List<City> named(String typed) {
        String wanted = CityNames.folded(typed);
        if (wanted.isEmpty()) {
            return List.of();
        }
        List<City> exact = called(typed);
        return exact.isEmpty() ? matching(Loaded.ALL.stream().filter(e -> e.beginsWith(wanted))) : exact;
    }

    /** Cities with this whole name in any language, the largest first. */
    public static List<City> called(String typed) {
        List<City> official = official(typed);
        return official.isEmpty() ? matching(all(typed)) : official;
    }

    /** China's official names beat the names that towns elsewhere have in Chinese. */
    private static List<City> official(String typed) {
        return ChineseAddress.read(typed).wholeNames().stream()
                .filter(division -> !division.isProvince() || division.isMunicipality())
                .map(division -> division.isProvince()
                        ? new City(
                                Regions.shortName(division.code(), Language.ENGLISH),
                                division.name(),
                                "CN",
                                division.code())
                        : new City(
                                division.englishInProvince(),
                                division.chineseInProvince(),
                                "CN",
                                division.province().code()))
                .toList();
    }

    /** GeoNames' cities with this whole name, the largest first. */
    static Stream<Located> located(String typed) {
        return Indexed.NAMES.find(typed).stream().map(Cities::located);
    }

    /** The cities from 15,000 inhabitants. */
    static Stream<Located> large() {
        return IntStream.range(0, Loaded.ALL.size())
                .filter(city -> Indexed.NAMES.inhabitants(city) > 0)
                .mapToObj(Cities::located);
    }

    /** The cities of a town's country within a radius of it. */
    static Stream<Located> around(Located town, int kilometres) {
        return IntStream.range(0, Loaded.ALL.size())
                .filter(city ->
                        Loaded.ALL.get(city).city().country().equals(town.city().country()))
                .mapToObj(Cities::located)
                .filter(other -> ImplausibleTravel.kilometres(town.point(), other.point()) <= kilometres);
    }

    private static Located located(int city) {
        Entry entry = Loaded.ALL.get(city);
        return new Located(
                entry.city(),
                entry.part(),
                new Point(entry.latitude(), entry.longitude()),
                Indexed.NAMES.inhabitants(city));
    }

    /** The region in which all cities with this whole name lie; empty when that would be a guess. */
    public static Optional<String> onlyRegion(String typed) {
        List<City> official = official(typed);
        List<String> regions = (official.isEmpty() ? all(typed).map(Entry::city) : official.stream())
                .map(City::region)
                .distinct()
                .toList();
        return regions.size() == 1 && !regions.getFirst().isEmpty()
                ? Optional.of(regions.getFirst())
                : Optional.empty();
    }

    /** The region of a large city with this whole name, if it has ten times the inhabitants of each namesake in another region. */
    public static Optional<String> dominantRegion(String typed) {
        return dominantRegion(typed, "*");
    }

    /** The same among the cities of an area. */
    static Optional<String> dominantRegion(String typed, String area) {
        if (AreaHierarchy.contains(area, "CN") && !official(typed).isEmpty()) {
            return onlyRegion(typed);
        }
        List<Integer> found = Indexed.NAMES.find(typed).stream()
                .filter(city ->
                        AreaHierarchy.contains(area, Loaded.ALL.get(city).city().country()))
                .toList();
        if (found.isEmpty()) {
            return Optional.empty();
        }
        int people = Indexed.NAMES.inhabitants(found.getFirst());
        String region = Loaded.ALL.get(found.getFirst()).city().region();
        boolean rivalled = found.stream()
                .filter(other -> !Loaded.ALL.get(other).city().region().equals(region))
                .anyMatch(other -> Indexed.NAMES.inhabitants(other) > people / DOMINANT_FACTOR);
        return rivalled || people < DOMINANT_INHABITANTS_MIN || region.isEmpty()
                ? Optional.empty()
                : Optional.of(region);
    }

    /** Whether any city counts for this ISO 3166-2 region. */
    public static boolean existIn(String region) {
        return Loaded.CENTRES.containsKey(region);
    }

    /** The regions of all cities with this whole name, those of the largest first. A country without regions stands for itself. */
    static List<String> regionsOf(String typed) {
        List<City> official = official(typed);
        Stream<City> others = all(typed)
                .map(Entry::city)
                .filter(city -> official.isEmpty() || !city.country().equals("CN"));
        return Stream.concat(official.stream(), others)
                .map(City::area)
                .distinct()
                .toList();
    }

    /** The part of this region in which the city lies, like the province of Milan in Lombardy. */
    public static Optional<String> partOf(String region, String city) {
        return all(city)
                .filter(entry -> entry.city().region().equals(region))
                .map(Entry::part)
                .findFirst()
                .filter(part -> !part.isEmpty());
    }

    private static Stream<Entry> all(String typed) {
        return Indexed.NAMES.find(typed).stream().map(Loaded.ALL::get);
    }

    private static List<City> matching(Stream<Entry> entries) {
        return entries.map(Entry::city).distinct().limit(FOUND_MAX).toList();
    }

    /** The city nearest to these coordinates (degrees), if one is within 60 km. */
    public static Optional<City> nearest(double latitude, double longitude) {
        return Loaded.ALL.stream()
                .filter(e -> Math.abs(e.latitude() - latitude) * KILOMETRES_PER_DEGREE <= KILOMETRES_MAX)
                .filter(e -> kilometres(e, latitude, longitude) <= KILOMETRES_MAX)
                .min(Comparator.comparingDouble(e -> kilometres(e, latitude, longitude)))
                .map(Entry::city);
    }

    /** The average position of a region's cities, or of a country's regions; empty without a city. */
    public static Optional<Point> centre(String area) {
        List<Point> centres = centres(area);
        return centres.isEmpty()
                ? Optional.empty()
                : Optional.of(centres.stream()
                        .collect(Collectors.teeing(
                                Collectors.averagingDouble(Point::latitude),
                                Collectors.averagingDouble(Point::longitude),
                                Point::new)));
    }

    /** The positions of the cities in a region or country; none for "". */
    static List<Point> in(String area) {
        if (area.isEmpty()) {
            return List.of();
        }
        String code = Countries.known(AreaHierarchy.fromChain(area))
                ? AreaHierarchy.country(area)
                : AreaHierarchy.mainRegion(area);
        return Loaded.ALL.stream()
                .filter(entry -> entry.city().region().equals(code)
                        || entry.city().country().equals(code))
                .map(entry -> new Point(entry.latitude(), entry.longitude()))
                .toList();
    }

    /** The centre of a region, or those of a country's regions. */
    static List<Point> centres(String area) {
        return (Countries.known(AreaHierarchy.fromChain(area))
                        ? Regions.codesOf(AreaHierarchy.country(area))
                        : Stream.of(AreaHierarchy.mainRegion(area)))
                .flatMap(region -> Stream.ofNullable(Loaded.CENTRES.get(region)))
                .toList();
    }

    /** For each region, the cells of a quarter of a degree in which it has cities: row·1440 + column, counted from the south-west, ascending. */
    public static SortedMap<String, SortedSet<Integer>> cells() {
        SortedMap<String, SortedSet<Integer>> cells = new TreeMap<>();
        for (Entry entry : Loaded.ALL) {
            if (!entry.city().region().isEmpty()) {
                int row = (int) Math.floor((entry.latitude() + 90) * CELLS_PER_DEGREE);
                int column = (int) Math.floor((entry.longitude() + 180) * CELLS_PER_DEGREE);
                cells.computeIfAbsent(entry.city().region(), region -> new TreeSet<>())
                        .add(row * CELLS_PER_DEGREE * 360 + column);
            }
        }
        return cells;
    }

    private static double kilometres(Entry entry, double latitude, double longitude) {
        double north = entry.latitude() - latitude;
        double apart = Math.abs(entry.longitude() - longitude);
        double east = Math.min(apart, 360 - apart) * Math.cos(Math.toRadians(latitude));
        return KILOMETRES_PER_DEGREE * Math.sqrt(north * north + east * east);
    }

    private static List<String> names(String name, String... chinese) {
        return Stream.concat(Stream.of(SpellingNormaliser.fold(name)), Arrays.stream(chinese))
                .filter(one -> !one.isEmpty())
                .toList();
    }

    private static List<Entry> load() {
        List<Entry> all = new ArrayList<>();
        CompressedTableReader.read("cities.csv.gz", parts -> {
            String country = parts[1].intern();
            String region = parts[2].isEmpty() ? Countries.asRegion(country) : (country + "-" + parts[2]).intern();
            String[] chinese = parts[5].split("/", -1);
            all.add(new Entry(
                    new City(parts[0], chinese[0], country, region),
                    parts[6].isEmpty() ? "" : (country + "-" + parts[6]).intern(),
                    names(parts[0], chinese),
                    Float.parseFloat(parts[3]),
                    Float.parseFloat(parts[4])));
        });
        return List.copyOf(all);
    }
}
