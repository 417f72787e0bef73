package com.jitrace.app.goods.lot;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.Normalizer;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How the goods of a lot without codes are measured. The chain has only whole numbers, so a <i>count</i> is in pieces, or in thousandths of any other unit. */
public enum MaterialUnit {
    PIECE("", "", 0),
    GRAM("g", "g", 0),
    KILOGRAM("kg", "g", 3),
    MILLILITRE("ml", "l", -3),
    LITRE("l", "l", 0),
    MILLIMETRE("mm", "m", -3),
    METRE("m", "m", 0),
    SQUARE_METRE("m²", "m²", 0);

    private static final int DECIMALS = 3;
    private static final BigDecimal UNITS_MAX = BigDecimal.TEN.pow(12);

    /** "1,500" is left out, because it has two meanings. */
    private static final Pattern AMOUNT =
            Pattern.compile("(?![1-9][0-9]{0,2},[0-9]{3}(?![0-9]))([0-9]{1,12}(?:[.,][0-9]{1,9})?) *([a-z]{1,2}2?|%|)");

    private final String symbol;
    private final String base;
    private final int powerOfTen;

    MaterialUnit(String symbol, String base, int powerOfTen) {
        this.symbol = symbol;
        this.base = base;
        this.powerOfTen = powerOfTen;
    }

    /** The count of an amount like "35.5" or "0,25 kg"; empty if it is unreadable, too fine, or in a unit of another kind. */
    public Optional<Long> read(String typed) {
        return matched(typed)
                .flatMap(amount -> Stream.of(values())
                        .filter(unit -> amount.group(2).isEmpty()
                                ? unit == this
                                : unit.base.equals(base) && plain(unit.symbol).equals(amount.group(2)))
                        .findFirst()
                        .map(unit -> number(amount)
                                .scaleByPowerOfTen(unit.powerOfTen - powerOfTen)
                                .stripTrailingZeros()))
                .filter(units -> units.scale() <= decimals() && units.compareTo(UNITS_MAX) < 0)
                .map(units -> units.scaleByPowerOfTen(decimals()).longValueExact());
    }

    /** The same, but "5 %" is a share of this count, and nothing is 0. */
    public Optional<Long> readTolerance(String typed, long count) {
        return typed.isBlank()
                ? Optional.of(0L)
                : matched(typed)
                        .filter(amount -> amount.group(2).equals("%"))
                        .map(share -> number(share)
                                .movePointLeft(2)
                                .min(BigDecimal.ONE)
                                .multiply(BigDecimal.valueOf(count))
                                .longValue())
                        .or(() -> read(typed));
    }

    /** Like "35.5 g", or "8" for pieces. */
    public String written(long count) {
        return (BigDecimal.valueOf(count, decimals()).stripTrailingZeros().toPlainString() + " " + symbol).strip();
    }

    /** The same, but empty for pieces. */
    public Optional<String> amount(long count) {
        return this == PIECE ? Optional.empty() : Optional.of(written(count));
    }

    /** In whole units, rounded up. */
    public long whole(long count) {
        return BigDecimal.valueOf(count, decimals())
                .setScale(0, RoundingMode.UP)
                .longValue();
    }

    private int decimals() {
        return this == PIECE ? 0 : DECIMALS;
    }

    private static Optional<Matcher> matched(String typed) {
        return Optional.of(AMOUNT.matcher(plain(typed))).filter(Matcher::matches);
    }

    private static String plain(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC).strip().toLowerCase(Locale.ROOT);
    }

    private static BigDecimal number(Matcher amount) {
        return new BigDecimal(amount.group(1).replace(',', '.'));
    }
}
