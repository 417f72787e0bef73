package com.jitrace.app.geo;

import com.jitrace.app.text.SpellingNormaliser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a text in Chinese says about a place in mainland China. It takes the longest names from the left, as in 广东省汕头市潮南区峡山街道, and
 * ignores the street.
 *
 * @param meanings the divisions that the text may name; none if it begins with no such name
 * @param rest the text behind the names
 * @param doubtful whether even a single meaning needs a question, because the text also names a place elsewhere
 * @param official whether the text has an official name, or names a province or a city; a county's short name alone may be a foreign town
 */
record ChineseAddress(List<ChineseDivision> meanings, String rest, boolean doubtful, boolean official) {

    static final ChineseAddress NONE = new ChineseAddress(List.of(), "", false, false);

    private static final int TEXT_CHARACTERS_MAX = 200;
    private static final int NAME_CHARACTERS_MAX = 15;
    private static final int NAMES_MAX = 6;
    private static final Pattern HAN = Pattern.compile("\\p{IsHan}");
    private static final Pattern POSTCODE_AND_COUNTRY = Pattern.compile("^([0-9]{6}\\s*)?(中华人民共和国|中国大陆|中国)?");
    /** Lists of addresses put these words where a place has no prefecture. */
    private static final Pattern BETWEEN_NAMES =
            Pattern.compile("(?:[\\s\\p{P}>|]|市辖区|(?:省|自治区)直辖县级行政区划|县(?=[\\s\\p{P}]*\\p{IsHan}{2,}县))*+");

    private record Name(ChineseDivision division, boolean official) {}

    /** One way to read the text up to {@code end}. */
    private record Reading(ChineseDivision division, int end, int names, boolean official) {}

    private static final class Indexed {
        private static final Map<String, List<Name>> NAMES = new HashMap<>();

        static {
            ChineseDivision.of("CN-NM").ifPresent(province -> add("内蒙", new Name(province, false)));
            ChineseDivision.all().forEach(division -> {
                add(division.name(), new Name(division, true));
                if (!division.shortName().equals(division.name())) {
                    add(division.shortName(), new Name(division, false));
                }
                if (!division.name().endsWith("自治州")
                        && !division.name().endsWith("自治县")
                        && !division.name().endsWith("自治区")) {
                    return;
                }
                // the usual short forms: 恩施州, 长阳县, 广西省, 新疆自治区
                String kind = division.name().substring(division.name().length() - 1);
                Stream.of("自治" + kind, division.isProvince() ? "省" : kind)
                        .forEach(ending -> add(division.shortName() + ending, new Name(division, true)));
            });
        }

        private static void add(String text, Name name) {
            NAMES.computeIfAbsent(text, any -> new ArrayList<>(1)).add(name);
        }
    }

    static boolean hasChinese(String text) {
        return HAN.matcher(text).find();
    }

    static ChineseAddress read(String typed) {
        return read(typed, Optional.empty());
    }

    /** @param within the division in which the place is known to lie */
    static ChineseAddress read(String typed, Optional<ChineseDivision> within) {
        if (!hasChinese(typed)) {
            return NONE;
        }
        String text = POSTCODE_AND_COUNTRY
                .matcher(SpellingNormaliser.plain(typed.substring(0, Math.min(typed.length(), TEXT_CHARACTERS_MAX))))
                .replaceFirst("");
        List<Reading> readings = new ArrayList<>();
        follow(text, within.map(known -> new Reading(known, 0, 0, true)), readings);
        int end = readings.stream().mapToInt(Reading::end).max().orElse(0);
        if (end == 0) {
            return NONE;
        }
        List<Reading> longest =
                readings.stream().filter(one -> one.end() == end).toList();
        List<ChineseDivision> meanings = best(longest);
        String rest = text.substring(nextName(text, end));
        List<ChineseDivision> elsewhere = namedElsewhere(rest, meanings.getFirst());
        Reading first = longest.getFirst();
        boolean district = meanings.stream().allMatch(ChineseAddress::needsItsCity)
                && within.isEmpty()
                && first.names() == 1
                && (!first.official() || first.division().name().length() == 2);
        return new ChineseAddress(
                Stream.concat(meanings.stream(), elsewhere.stream()).toList(),
                rest,
                district || !elsewhere.isEmpty(),
                longest.stream()
                        .anyMatch(one -> one.official()
                                || one.names() > 1
                                || !one.division().isCounty()));
    }

    /** The one division that the text names without doubt. */
    Optional<ChineseDivision> certain() {
        if (doubtful || meanings.isEmpty()) {
            return Optional.empty();
        }
        return meanings.size() == 1
                ? Optional.of(meanings.getFirst())
                : Stream.iterate(
                                Optional.of(meanings.getFirst()),
                                Optional::isPresent,
                                one -> one.flatMap(ChineseDivision::parent))
                        .flatMap(Optional::stream)
                        .filter(outer -> meanings.stream().allMatch(outer::contains))
                        .findFirst();
    }

    /** The divisions that the whole text names, if it has an official name. */
    List<ChineseDivision> wholeNames() {
        return official && !doubtful && rest.isEmpty() ? meanings : List.of();
    }

    /** Adds each way to read one more name, and what follows it. */
    private static void follow(String text, Optional<Reading> before, List<Reading> readings) {
        int start = nextName(text, before.map(Reading::end).orElse(0));
        int names = before.map(Reading::names).orElse(0) + 1;
        for (int end = start + 2; end <= Math.min(text.length(), start + NAME_CHARACTERS_MAX); end++) {
            for (Name name : Indexed.NAMES.getOrDefault(text.substring(start, end), List.of())) {
                ChineseDivision known = before.map(Reading::division).orElse(name.division());
                if (!known.contains(name.division()) && !name.division().contains(known)) {
                    continue;
                }
                ChineseDivision finer = known.contains(name.division()) ? name.division() : known;
                // counties become districts and cities, and people keep the former ending
                boolean former = !name.official()
                        && before.isPresent()
                        && name.division().isCounty()
                        && end < text.length()
                        && "市县区".indexOf(text.charAt(end)) >= 0
                        && !Indexed.NAMES.getOrDefault(text.substring(start, end + 1), List.of()).stream()
                                .anyMatch(other -> known.contains(other.division()));
                Reading reading = new Reading(finer, former ? end + 1 : end, names, name.official() || former);
                // 南京路 is a street anywhere; behind its province, 汕头澄海路 is one in Shantou
                boolean inChain = (before.isPresent() || isTownship(text, end))
                        && name.division().isCity()
                        && !isStreet(text, end);
                if (reading.official()
                        || inChain
                        || end == text.length()
                        || !hasChinese(text.substring(end, end + 1))) {
                    readings.add(reading);
                }
                if (names < NAMES_MAX) {
                    follow(text, Optional.of(reading), readings);
                }
            }
        }
    }

    private static boolean isTownship(String text, int at) {
        return text.substring(at).matches("(?s)\\p{IsHan}{2,4}镇.*");
    }

    private static boolean isStreet(String text, int at) {
        return text.substring(at).matches("(?s)[东南西北中]?(路|街|道|大道|大街|大厦|广场|巷).*");
    }

    private static int nextName(String text, int from) {
        Matcher between = BETWEEN_NAMES.matcher(text).region(from, text.length());
        return between.lookingAt() ? between.end() : from;
    }

    /** 西安 is the city and not a district elsewhere, but Beijing's 朝阳 is as well known as the city of that name. */
    private static List<ChineseDivision> best(List<Reading> readings) {
        int rank = readings.stream().mapToInt(ChineseAddress::rank).min().orElseThrow();
        return readings.stream()
                .filter(one -> rank(one) == rank)
                .map(Reading::division)
                .distinct()
                .sorted(Comparator.comparing(ChineseDivision::code))
                .toList();
    }

    private static int rank(Reading reading) {
        ChineseDivision division = reading.division();
        if (reading.official() || division.isProvince()) {
            return 0;
        }
        return division.isCity() || division.city().isMunicipality() ? 1 : 2;
    }

    /** 新城 and 东区 are ordinary words too. */
    private static boolean needsItsCity(ChineseDivision division) {
        return isDistrict(division) && !division.city().isMunicipality();
    }

    private static boolean isDistrict(ChineseDivision division) {
        return division.isCounty() && !division.isCity() && division.name().endsWith("区");
    }

    /** 广东省长沙市 contradicts itself. Behind a city, an unknown district may be a former one or a street. */
    private static List<ChineseDivision> namedElsewhere(String rest, ChineseDivision named) {
        for (int end = Math.min(rest.length(), NAME_CHARACTERS_MAX); end >= 2; end--) {
            boolean whole = end == rest.length();
            List<ChineseDivision> others = Indexed.NAMES.getOrDefault(rest.substring(0, end), List.of()).stream()
                    .filter(name ->
                            name.official() || (whole && !name.division().isCounty()))
                    .map(Name::division)
                    .filter(other -> !isDistrict(other)
                            || (named.isProvince() && other.name().length() > 2))
                    .toList();
            if (!others.isEmpty()) {
                return others;
            }
        }
        return List.of();
    }
}
