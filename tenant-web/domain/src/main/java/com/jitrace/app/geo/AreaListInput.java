package com.jitrace.app.geo;

import com.jitrace.app.text.Language;
import com.jitrace.app.text.SpellingNormaliser;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A list of areas as a person types it, with commas between them: countries and regions by names in any language or by codes, China's prefectures
 * and counties, and elsewhere a town with a radius, like "Lyon + 50 km".
 *
 * @param codes ISO 3166-1 and 3166-2, {@link AdministrativeDivisions}, or "*" for everywhere
 * @param unread the words that name no area, or several; reading stops after the first 20
 */
public record AreaListInput(Set<String> codes, List<String> unread) {
    private static final Pattern CODE = Pattern.compile("\\*|[A-Z]{2}(-[A-Z0-9]{1,3})?");
    private static final Pattern WHOLE_AREA = Pattern.compile("(全[省市县区境]\\p{P}?|地区|区域)?");
    private static final int NAME_PARTS_MAX = 5;
    private static final int STATES_FROM_CODES = 3;
    private static final int UNREAD_MAX = 20;
    private static final Pattern RADIUS = Pattern.compile("(?i)([^+]{1,120})\\+\\s*([1-9][0-9]{0,2})\\s*(?:km|公里|千米)?");

    public static AreaListInput read(String typed) {
        AreaListInput areas = new AreaListInput(new TreeSet<>(), new ArrayList<>());
        for (String part : SpellingNormaliser.plain(typed).split("[;、\\n]", -1)) {
            if (areas.hasEnoughUnread()) {
                break;
            }
            // "Hamburg, Germany" is one region, and must not become the whole country
            if (part.contains(",")
                    && (part.contains("·")
                            || Regions.named(part).size() == 1
                            || inOnePiece(part.strip()).isPresent())) {
                areas.add(part.strip());
            } else if (looksLikeStates(part)) {
                areas.unread.add(part.strip());
            } else {
                areas.addList(part);
            }
        }
        if (areas.codes.contains("*") && areas.codes.size() > 1) {
            areas.unread.add("*");
        }
        return new AreaListInput(
                Set.copyOf(areas.codes), areas.unread.stream().limit(UNREAD_MAX).toList());
    }

    /** "Shantou, China" and 汕头，广东 are one city. In a longer list it is unclear whether the wider area is meant too. */
    private void addList(String list) {
        AreaListInput read = new AreaListInput(new TreeSet<>(), unread);
        Stream.of(list.split(",", -1))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .takeWhile(one -> !hasEnoughUnread())
                .forEach(read::add);
        List<String> wide =
                read.codes.stream().filter(code -> !code.equals("*")).toList();
        List<String> inner = wide.stream()
                .filter(AdministrativeDivisions::known)
                .filter(division -> wide.stream()
                        .anyMatch(area -> !area.equals(division) && AreaHierarchy.contains(area, division)))
                .toList();
        if (inner.isEmpty()) {
            codes.addAll(read.codes);
        } else {
            inner.stream()
                    .filter(division -> read.codes.stream().allMatch(area -> AreaHierarchy.contains(area, division)))
                    .findFirst()
                    .ifPresentOrElse(codes::add, () -> unread.add(list.strip()));
        }
    }

    /** The text that {@link #read} reads back as these areas. */
    public static String write(Collection<String> areas, Language language) {
        return areas.stream()
                .map(area -> Stream.of(Regions.name(area, language), withRegion(area, language))
                        .filter(name -> read(name).equals(new AreaListInput(Set.of(area), List.of())))
                        .findFirst()
                        .orElse(area))
                .collect(Collectors.joining(language.equals(Language.CHINESE) ? "、" : "; "));
    }

    private static String withRegion(String area, Language language) {
        return TownArea.of(area)
                .map(town -> Regions.name(town.townCode(), language) + " + " + town.kilometres() + " km")
                .orElse(area);
    }

    /** "Shantou, Guangdong, China" and "Paris, France + 50 km" are one area each, and must not become the whole country. */
    private static Optional<String> inOnePiece(String text) {
        Matcher radius = RADIUS.matcher(text);
        if (radius.matches()) {
            String town = radius.group(1).strip();
            return new UnresolvedPlaceInput("", town)
                    .certain()
                    .or(() -> Cities.dominantRegion(town))
                    .flatMap(region -> AdministrativeDivisions.of(region, town.split(",", 2)[0]))
                    .map(code -> code + "+" + radius.group(2))
                    .filter(AdministrativeDivisions::known);
        }
        List<String> parts = List.of(text.split("\\s*,\\s*", NAME_PARTS_MAX));
        for (int at = 1; at < parts.size(); at++) {
            String town = String.join(",", parts.subList(0, at));
            Optional<ChineseDivision> division = Regions.read(String.join(", ", parts.subList(at, parts.size())))
                    .flatMap(ChineseDivision::of)
                    .filter(province -> !ChineseAddress.hasChinese(text)
                            && Regions.named(parts.getFirst()).isEmpty())
                    .flatMap(province -> AdministrativeDivisions.inEnglish(town, province))
                    .filter(found ->
                            SpellingNormaliser.fold(found.englishInProvince()).equals(SpellingNormaliser.fold(town)));
            if (division.isPresent()) {
                return division.map(ChineseDivision::code);
            }
        }
        return Optional.empty();
    }

    /** Returns false if the name is no place in China. In 广东省汕头市、市中区, a name with several meanings is not guessed from its neighbours. */
    private boolean addChinese(String name) {
        ChineseAddress address = ChineseAddress.read(name);
        if (address.meanings().isEmpty() || Countries.named(name).isPresent()) {
            return false;
        }
        // a territory must not lose a part that was meant
        Optional<String> area = new UnresolvedPlaceInput("", name)
                .area()
                .filter(any -> address.meanings().size() == 1
                        && WHOLE_AREA.matcher(address.rest()).matches());
        area.map(Set::of).or(() -> separatedBySpaces(name)).ifPresentOrElse(codes::addAll, () -> unread.add(name));
        return true;
    }

    /** 广东 广西 are two provinces, but 广东省 长沙市 is an address that contradicts itself. */
    private static Optional<Set<String>> separatedBySpaces(String name) {
        if (!name.contains(" ")) {
            return Optional.empty();
        }
        AreaListInput words = read(name.replace(' ', ';'));
        boolean oneLevel = words.codes.stream()
                        .map(code ->
                                List.of(AdministrativeDivisions.known(code), AdministrativeDivisions.isCounty(code)))
                        .distinct()
                        .count()
                == 1;
        return Optional.of(words.codes).filter(codes -> words.unread.isEmpty() && oneLevel);
    }

    /** The county, or the city without counties, in which a township or street lies; empty for any other text. */
    public static Optional<String> areaAround(String name) {
        ChineseAddress address = ChineseAddress.read(name);
        return address.certain()
                .filter(division -> !division.isProvince() && address.rest().matches("\\p{IsHan}+(镇|乡|街道|村)"))
                .map(ChineseDivision::code)
                .filter(code -> AdministrativeDivisions.countiesIn(code).isEmpty());
    }

    private boolean hasEnoughUnread() {
        return unread.size() >= UNREAD_MAX;
    }

    /** "CA, AZ, CO" are the codes of three countries too, but hardly mean them. */
    private static boolean looksLikeStates(String list) {
        List<String> words = List.of(list.strip().toUpperCase(Locale.ROOT).split("[,\\s]+", -1));
        return words.size() >= STATES_FROM_CODES && words.stream().allMatch(word -> Regions.known("US-" + word));
    }

    private void add(String name) {
        Optional<String> division = Optional.of(name)
                .filter(code -> AdministrativeDivisions.known(code)
                        && !(code.contains(".") && AdministrativeDivisions.isCity(code)))
                .or(() -> inOnePiece(name));
        if (division.isPresent() || name.equals("全国")) {
            codes.add(division.orElse("CN"));
            return;
        } else if (!name.contains("·") && addChinese(name)) {
            return;
        }
        List<String> words = List.of(name.toUpperCase(Locale.ROOT).split("\\s+", -1));
        if (words.stream().allMatch(CODE.asMatchPredicate())) {
            for (String word : words) {
                (word.length() == 2 ? Countries.read(word) : Optional.of(word))
                        .ifPresentOrElse(codes::add, () -> unread.add(word));
            }
            return;
        }
        Optional<String> country = Countries.named(name);
        Optional<String> region = Regions.read(name);
        // Georgia is a country and a region of another one
        boolean both = country.isPresent()
                && region.filter(Regions.usuallyNamed(name)::contains).isPresent()
                && !AreaHierarchy.contains(country.get(), region.get());
        country.map(code -> Countries.asRegion(code).isEmpty() ? code : Countries.asRegion(code))
                .or(() -> region)
                .or(() -> chineseCity(name))
                .filter(code -> !both)
                .ifPresentOrElse(codes::add, () -> unread.add(name));
    }

    /** "Shantou"; a township is no territory, because it would stand for its whole prefecture. */
    private static Optional<String> chineseCity(String name) {
        return new UnresolvedPlaceInput("", name)
                .certain()
                .or(() -> Cities.dominantRegion(name))
                .flatMap(ChineseDivision::of)
                .flatMap(province -> AdministrativeDivisions.inEnglish(name, province))
                .map(ChineseDivision::code)
                .filter(code -> AdministrativeDivisions.chineseCitiesCalled(name).stream()
                        .allMatch(code::equals));
    }
}
