package com.jitrace.app.geo;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.ibm.icu.util.ULocale;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.text.Texts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.text.Collator;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.text.similarity.LevenshteinDistance;

/** Names of regions (ISO 3166-2) in the product's languages. */
public final class Regions {
    private static final int SUGGESTIONS_MAX = 3;
    private static final int PROPOSALS_MAX = 12;
    private static final int NO_RANK = 3;

    /** The first columns of a region are its code, English name and Chinese name. Its parent follows. */
    private static final int NAMES_OF_REGION = 3;

    private static final SortedMap<String, String[]> NAMES = load();

    private static final int CACHED_COUNTRY_NAMES_MAX = 5_000;

    private record CountryIn(String country, Language language) {}

    /** An item's page names a country dozens of times, and the JDK searches its bundles for each. */
    private static final Cache<CountryIn, String> COUNTRY_NAMES = Caffeine.newBuilder()
            .maximumSize(CACHED_COUNTRY_NAMES_MAX)
            .executor(Runnable::run)
            .build();

    private Regions() {}

    /** Codes by folded names, built at the first use. */
    private static final class Indexed {
        private static final Map<String, List<String>> USUAL = new HashMap<>();
        private static final Map<String, List<String>> FURTHER = new HashMap<>();

        static {
            NAMES.forEach((code, names) -> {
                Arrays.stream(names).limit(NAMES_OF_REGION).forEach(name -> add(USUAL, name, code));
                for (Language language : Language.CONSOLE) {
                    add(USUAL, name(code, language), code);
                }
            });
            CompressedTableReader.read(
                    "region-names.csv.gz",
                    names -> Arrays.stream(names)
                            .skip(1)
                            .filter(name -> known(names[0]))
                            .forEach(name -> add(FURTHER, name, names[0].intern())));
        }

        private static void add(Map<String, List<String>> codes, String name, String code) {
            codes.merge(
                    SpellingNormaliser.fold(name),
                    List.of(code),
                    (some, more) -> Stream.concat(some.stream(), more.stream())
                            .distinct()
                            .toList());
        }
    }

    /** An option of a selection list. */
    public record Choice(String code, String name) {}

    record Country(String name, List<Choice> regions) {}

    /** Every known region, by country. */
    static List<Country> all(Language language) {
        return NAMES.keySet().stream()
                .collect(Collectors.groupingBy(code -> code.substring(0, 2), TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(country -> new Country(
                        countryName(country.getKey(), language),
                        country.getValue().stream()
                                .map(code -> new Choice(code, regionName(code, language)))
                                .toList()))
                .toList();
    }

    /** Every country with known regions, by name. */
    public static List<Choice> countries(Language language) {
        Collator order = Collator.getInstance(language.locale());
        return NAMES.keySet().stream()
                .map(code -> code.substring(0, 2))
                .distinct()
                .map(code -> new Choice(code, countryName(code, language)))
                .sorted(Comparator.comparing(Choice::name, order))
                .toList();
    }

    /** The regions of a country (ISO 3166-1), by name; empty for an unknown country. */
    public static List<Choice> of(String country, Language language) {
        Collator order = Collator.getInstance(language.locale());
        return NAMES.keySet().stream()
                .filter(code -> code.startsWith(country + "-"))
                .map(code -> new Choice(code, regionName(code, language)))
                .sorted(Comparator.comparing(Choice::name, order))
                .toList();
    }

    /**
     * The regions with this code or name, in any language; accents, case and the endings 市, 省 and 区 are ignored. An official name of China names
     * only its own place: 河南省 is not Hà Nam, and 海南区 is not Hainan.
     */
    public static List<String> named(String typed) {
        List<ChineseDivision> official = ChineseAddress.read(typed).wholeNames();
        if (!official.isEmpty()) {
            return official.stream()
                    .filter(ChineseDivision::isProvince)
                    .map(ChineseDivision::code)
                    .toList();
        }
        String wanted = SpellingNormaliser.fold(typed);
        return Stream.of(Indexed.USUAL, Indexed.FURTHER)
                .flatMap(names -> Stream.of(wanted, wanted.replaceFirst("(市|省|自治区|区)$", ""))
                        .map(name -> List.copyOf(names.getOrDefault(name, List.of()))))
                .filter(codes -> !codes.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** The region code in upper case, if the text has the form of one. */
    public static Optional<String> code(String text) {
        String code = text.trim().toUpperCase(Locale.ROOT);
        return code.matches("[A-Z]{2}-[A-Z0-9]{1,3}") ? Optional.of(code) : Optional.empty();
    }

    /**
     * The region that a user typed: by its code ("de-hh"), by a complete suggestion ("DE-HH · Hamburg, Germany"), or by a name that only one region
     * has, or by a Chinese address. Empty when there is none or several.
     */
    public static Optional<String> read(String typed) {
        Optional<String> code = code(AreaHierarchy.region(firstWord(typed))).filter(Regions::known);
        if (code.isPresent()) {
            return code;
        }
        ChineseAddress address = ChineseAddress.read(typed);
        if (address.official()) {
            return address.certain().map(division -> division.province().code());
        }
        // without its dash, a code is also a word: "Inga" is not IN-GA
        List<String> named = named(typed).stream()
                .filter(one -> !SpellingNormaliser.fold(one).equals(SpellingNormaliser.fold(typed)))
                .toList();
        return outermost(named);
    }

    /** Where a suggestion like "DE-HH · Hamburg, Germany" has its code. */
    static String firstWord(String typed) {
        return SpellingNormaliser.plain(typed).split("[\\s·,]+", 2)[0];
    }

    /** Suggestions for an incomplete text: regions whose name, code or country begins with it, matching names first; at most twelve. */
    public static List<Choice> proposals(String typed, Language language) {
        String wanted = SpellingNormaliser.fold(typed);
        if (wanted.isEmpty()) {
            return List.of();
        }
        return NAMES.keySet().stream()
                .map(code -> Map.entry(code, rank(code, wanted, language)))
                .filter(entry -> entry.getValue() < NO_RANK)
                .sorted(Map.Entry.<String, Integer>comparingByValue().thenComparing(Map.Entry::getKey))
                .limit(PROPOSALS_MAX)
                .map(entry -> new Choice(entry.getKey(), name(entry.getKey(), language)))
                .toList();
    }

    private static int rank(String code, String wanted, Language language) {
        if (SpellingNormaliser.fold(regionName(code, language)).startsWith(wanted)) {
            return 0;
        }
        if (SpellingNormaliser.fold(code).startsWith(wanted)) {
            return 1;
        }
        return SpellingNormaliser.fold(countryName(code.substring(0, 2), language))
                        .startsWith(wanted)
                ? 2
                : NO_RANK;
    }

    /** The regions that have this name in English or Chinese. */
    static List<String> usuallyNamed(String typed) {
        return Indexed.USUAL.getOrDefault(SpellingNormaliser.fold(typed), List.of());
    }

    static Stream<String> codesOf(String country) {
        return NAMES.subMap(country, country + Character.MAX_VALUE).keySet().stream();
    }

    /** The region around this one, or "". */
    static String parent(String code) {
        String[] columns = NAMES.get(code);
        return columns == null ? "" : columns[NAMES_OF_REGION];
    }

    /** The only one of these regions, or the one that contains all others, like the Community of Madrid with its province. */
    static Optional<String> outermost(List<String> regions) {
        return regions.stream()
                .filter(outer -> regions.stream().allMatch(inner -> AreaHierarchy.contains(outer, inner)))
                .findFirst();
    }

    /** Whether the table has this ISO 3166-2 code. */
    public static boolean known(String code) {
        return NAMES.containsKey(code);
    }

    /** The regions whose code or name is most similar to the text, best first; at most three. */
    public static List<String> nearest(String typed) {
        String wanted = SpellingNormaliser.fold(typed);
        return NAMES.entrySet().stream()
                .map(e -> Map.entry(e.getKey(), nearness(wanted, e.getValue())))
                .filter(e -> e.getValue() <= Math.max(1, wanted.length() / 3))
                .sorted(Map.Entry.<String, Integer>comparingByValue().thenComparing(Map.Entry::getKey))
                .limit(SUGGESTIONS_MAX)
                .map(Map.Entry::getKey)
                .toList();
    }

    private static int nearness(String wanted, String[] names) {
        return Arrays.stream(names, 0, 3)
                .mapToInt(name -> LevenshteinDistance.getDefaultInstance().apply(wanted, SpellingNormaliser.fold(name)))
                .min()
                .orElseThrow();
    }

    /** Any area as its readers write it: "Shantou, Guangdong, China", or 广东省汕头市. An unknown code is returned unchanged. */
    public static String name(String code, Language language) {
        Optional<ChineseDivision> division = ChineseDivision.of(code);
        if (division.isPresent() && language.equals(Language.CHINESE)) {
            return division.get().province().name() + division.get().chineseInProvince();
        } else if (division.isPresent() && !division.get().isProvince()) {
            return within(division.get().english(), name(division.get().parentCode(), language), language);
        } else if (TownArea.of(code).isPresent()) {
            return TownArea.of(code).get().name(language);
        } else if (!NAMES.containsKey(code)) {
            return AreaHierarchy.fromChain(code).matches("[A-Z]{2}")
                    ? countryName(AreaHierarchy.country(code), language)
                    : code;
        }
        String region = regionName(code, language);
        String country = countryName(code.substring(0, 2), language);
        return within(region, country, language);
    }

    /** The last part of an area's name, like "Shanghai" or 汕头市; an unknown code is returned unchanged. */
    public static String shortName(String code, Language language) {
        if (NAMES.containsKey(code)) {
            return regionName(code, language);
        }
        return AdministrativeDivisions.chinese(code)
                .map(division -> language.equals(Language.CHINESE) ? division.name() : division.english())
                .or(() -> TownArea.of(code).map(town -> town.shortName(language)))
                .orElseGet(() -> name(code, language));
    }

    /** "Lyon, Auvergne-Rhône-Alpes, France"; the name of a city that is its own region appears once. Both arguments can be "". */
    public static String withCity(String city, String code, Language language) {
        if (code.isEmpty()) {
            return city;
        }
        String place = name(code, language);
        if (isCalled(code, city)) {
            return place;
        }
        Optional<String> division = code.startsWith("CN") || language.equals(Language.CHINESE)
                ? AdministrativeDivisions.of(code, city)
                : Optional.empty();
        if (division.flatMap(AdministrativeDivisions::chinese).isPresent()) {
            return name(division.get(), language);
        }
        return within(division.map(town -> shortName(town, language)).orElse(city), place, language);
    }

    /** The city alone, or the region if the city is "". */
    public static String cityOrRegion(String city, String code, Language language) {
        if (code.isEmpty()) {
            return city;
        } else if (isCalled(code, city)) {
            return shortName(code, language);
        }
        return AdministrativeDivisions.of(code, city)
                .filter(any -> code.startsWith("CN") || language.equals(Language.CHINESE))
                .map(division -> shortName(division, language))
                .orElse(city);
    }

    private static String within(String part, String whole, Language language) {
        return Texts.in(language).say("place.within").replace("{1}", whole).replace("{0}", part);
    }

    /** Whether a city has the name of its region, like Hamburg; also true for "". */
    public static boolean isCalled(String code, String city) {
        return city.isEmpty()
                || (ChineseAddress.hasChinese(city)
                        && code.startsWith("CN-")
                        && named(city).contains(code))
                || Language.CONSOLE.stream()
                        .map(language -> name(code, language))
                        .anyMatch(name -> name.startsWith(city + ",") || (city.length() > 1 && name.endsWith(city)));
    }

    public static String countryName(String country, Language language) {
        return COUNTRY_NAMES.get(new CountryIn(country, language), missing -> lookUpCountry(country, language));
    }

    private static String lookUpCountry(String country, Language language) {
        // files and forms name countries as the console does, so its names stay those of the JDK
        return Language.CONSOLE.contains(language)
                ? new Locale.Builder().setRegion(country).build().getDisplayCountry(language.locale())
                : ULocale.getDisplayCountry("und_" + country, language.tag());
    }

    private static String regionName(String code, Language language) {
        String[] names = Objects.requireNonNull(NAMES.get(code));
        return switch (language.code()) {
            case "en" -> names[1];
            case "zh" -> ChineseDivision.of(code).map(ChineseDivision::name).orElse(names[2]);
            default -> RegionTranslations.name(code, language).orElse(names[1]);
        };
    }

    private static SortedMap<String, String[]> load() {
        try (BufferedReader file = new BufferedReader(new InputStreamReader(
                Objects.requireNonNull(Regions.class.getResourceAsStream("regions.csv")), StandardCharsets.UTF_8))) {
            return file.lines()
                    .skip(1)
                    .map(line -> line.split(";", -1))
                    .collect(Collectors.toMap(parts -> parts[0], parts -> parts, (a, b) -> a, TreeMap::new));
        } catch (IOException e) {
            throw new UncheckedIOException("the regions cannot be read", e);
        }
    }
}
