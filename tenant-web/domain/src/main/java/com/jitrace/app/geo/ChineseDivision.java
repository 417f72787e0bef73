package com.jitrace.app.geo;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A province, prefecture or county of mainland China (see places-licence.txt).
 *
 * @param code ISO 3166-2 for a province, else "CN-" and the official code of four or six digits
 * @param parentCode "" for a province
 * @param name the official one, like 汕头市
 * @param shortName without its kind, like 汕头
 * @param english "" for a province, whose name {@link Regions} has
 * @param seat unknown for about half of the counties
 * @param inhabitants of the seat, or 0
 * @param neighbours codes of the cities next to this one
 */
record ChineseDivision(
        String code,
        String parentCode,
        String name,
        String shortName,
        String english,
        Optional<Cities.Point> seat,
        int inhabitants,
        Set<String> neighbours) {

    private static final int COUNTY_CODE_CHARACTERS = 9;

    private static final class Loaded {
        private static final Map<String, ChineseDivision> ALL = load();
    }

    static Optional<ChineseDivision> of(String code) {
        return code.startsWith("CN-") ? Optional.ofNullable(Loaded.ALL.get(code)) : Optional.empty();
    }

    /** In the order of the official codes, so each comes before its parts. */
    static Stream<ChineseDivision> all() {
        return Loaded.ALL.values().stream();
    }

    Optional<ChineseDivision> parent() {
        return of(parentCode);
    }

    boolean isProvince() {
        return parentCode.isEmpty();
    }

    boolean isCounty() {
        return code.length() == COUNTY_CODE_CHARACTERS;
    }

    /** Beijing, Tianjin, Shanghai or Chongqing. */
    boolean isMunicipality() {
        return isProvince() && name.endsWith("市");
    }

    /** A municipality, a prefecture, or a county that its province governs directly. */
    boolean isCity() {
        return isMunicipality()
                || parent().filter(parent -> parent.isProvince() && !parent.isMunicipality())
                        .isPresent();
    }

    /** The city in which a county lies; else this division. */
    ChineseDivision city() {
        return isCounty() && !isCity() ? parent().orElseThrow() : this;
    }

    ChineseDivision province() {
        return parent().map(ChineseDivision::province).orElse(this);
    }

    boolean contains(ChineseDivision other) {
        return code.equals(other.code) || other.parent().filter(this::contains).isPresent();
    }

    Cities.Point centre() {
        return seat.orElseGet(() -> parent().orElseThrow().centre());
    }

    /** The official names below the province, like 汕头市潮南区. */
    String chineseInProvince() {
        return parent().map(parent -> parent.chineseInProvince() + name).orElse("");
    }

    /** Like "Chaonan, Shantou". */
    String englishInProvince() {
        return parent().filter(parent -> !parent.isProvince())
                .map(parent -> english + ", " + parent.english)
                .orElse(english);
    }

    private static Map<String, ChineseDivision> load() {
        Map<String, ChineseDivision> all = new LinkedHashMap<>();
        CompressedTableReader.read(
                "china-divisions.csv.gz",
                fields -> all.put(
                        fields[0],
                        new ChineseDivision(
                                fields[0],
                                fields[1].intern(),
                                fields[2],
                                fields[3],
                                fields[4],
                                fields[5].isEmpty()
                                        ? Optional.empty()
                                        : Optional.of(new Cities.Point(
                                                Double.parseDouble(fields[5]), Double.parseDouble(fields[6]))),
                                Integer.parseInt(fields[7]),
                                fields[8].isEmpty() ? Set.of() : Set.copyOf(List.of(fields[8].split(" ", -1))))));
        return Collections.unmodifiableMap(all);
    }
}
