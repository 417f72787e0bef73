package com.jitrace.app.text;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A unit that can be converted into the others of its kind.
 *
 * @param symbol "" for pieces
 * @param size in the base unit
 * @param names by which people also write it
 */
record ConvertibleUnit(String symbol, String base, BigDecimal size, List<String> names) {
    private static final List<ConvertibleUnit> ALL = Stream.concat(
                    Stream.of(
                            of("", "", "1", "pcs pc piece pieces ea stk Stk Stück 个 件 只 支 枚 张 瓶 套 台 颗 片"),
                            of("mg", "g", "0.001", "毫克"),
                            of("g", "g", "1", "克 公克"),
                            of("斤", "g", "500", "市斤"),
                            of("kg", "g", "1000", "千克 公斤 KG Kg kgs"),
                            of("t", "g", "1000000", "吨"),
                            of("ml", "l", "0.001", "毫升 mL"),
                            of("cl", "l", "0.01", "厘升 cL"),
                            of("l", "l", "1", "升 公升 L"),
                            of("mm", "m", "0.001", "毫米"),
                            of("cm", "m", "0.01", "厘米 公分"),
                            of("m", "m", "1", "米"),
                            of("m2", "m2", "1", "平方米 平米")),
                    Stream.of("Ah", "Wh", "W", "V", "Ω")
                            .flatMap(base -> Stream.of(
                                    of("m" + base, base, "0.001", ""),
                                    of(base, base, "1", ""),
                                    of("k" + base, base, "1000", ""))))
            .toList();

    private static ConvertibleUnit of(String symbol, String base, String size, String names) {
        return new ConvertibleUnit(
                symbol, base, new BigDecimal(size), names.isEmpty() ? List.of() : List.of(names.split(" ", -1)));
    }

    private static Optional<ConvertibleUnit> called(String written) {
        String word = SpellingNormaliser.plain(written);
        return ALL.stream()
                .filter(unit -> unit.symbol.equals(word) || unit.names.contains(word))
                .findFirst();
    }

    /** The other words for a unit. A number without one has none. */
    static Stream<String> namesOf(String written) {
        return written.isEmpty() ? Stream.empty() : called(written).stream().flatMap(unit -> unit.names.stream());
    }

    /** How many of the second unit the first one is; empty unless they are of one kind. */
    static Optional<BigDecimal> factor(String written, String wanted) {
        return called(written)
                .flatMap(from ->
                        called(wanted).filter(to -> to.base.equals(from.base)).map(to -> from.size.divide(to.size)));
    }
}
