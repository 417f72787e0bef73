package com.jitrace.app.goods.lot;

import com.jitrace.app.measurement.MeasuredValueReader;
import com.jitrace.app.text.SpellingNormaliser;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How the goods of a lot without codes are measured. The chain has only whole numbers, so a <i>count</i> is in pieces, or in thousandths of any other unit. */
public enum MaterialMeasureUnit {
    PIECE(""),
    GRAM("g"),
    KILOGRAM("kg"),
    MILLILITRE("ml"),
    LITRE("l"),
    MILLIMETRE("mm"),
    METRE("m"),
    SQUARE_METRE("m²");

    private static final int DECIMALS = 3;
    private static final BigDecimal UNITS_MAX = BigDecimal.TEN.pow(12);

    /** Scales write kilograms, litres and metres with three decimals. Nobody writes the small units so, except with digits that count. */
    private static final Set<MaterialMeasureUnit> SMALL = Set.of(PIECE, GRAM, MILLILITRE, MILLIMETRE);

    private static final Pattern ROUND_THOUSANDS = Pattern.compile("[1-9][0-9]{0,2}\\.[0-9]{2}0([^0-9].*|)");

    private final String symbol;

    MaterialMeasureUnit(String symbol) {
        this.symbol = symbol;
    }

    /** The count of an amount like "35.5" or "0,25 kg"; empty if it is unreadable, too fine, in a unit of another kind, or has two meanings. */
    public Optional<Long> read(String typed) {
        return number(typed)
                .map(BigDecimal::stripTrailingZeros)
                .filter(units -> !mayHaveThousands(typed))
                .filter(units -> units.signum() >= 0 && units.scale() <= decimals() && units.compareTo(UNITS_MAX) < 0)
                .map(units -> units.scaleByPowerOfTen(decimals()).longValueExact());
    }

    private Optional<BigDecimal> number(String typed) {
        return MeasuredValueReader.exactNumber(typed, symbol);
    }

    /** For an amount like "25.000 g" in one of the small units. */
    private boolean mayHaveThousands(String typed) {
        Matcher amount = ROUND_THOUSANDS.matcher(SpellingNormaliser.plain(typed));
        return amount.matches()
                && (amount.group(1).isBlank()
                        ? SMALL.contains(this)
                        : SMALL.stream()
                                .anyMatch(unit ->
                                        unit.number("1" + amount.group(1)).equals(Optional.of(BigDecimal.ONE))));
    }

    /** The same, but "5 %" is a share of this count, and nothing is 0. */
    public Optional<Long> readTolerance(String typed, long count) {
        if (!SpellingNormaliser.plain(typed).endsWith("%")) {
            return typed.isBlank() ? Optional.of(0L) : read(typed);
        }
        return MeasuredValueReader.exactNumber(typed, "%")
                .filter(share -> share.signum() >= 0)
                .map(share -> share.movePointLeft(2)
                        .min(BigDecimal.ONE)
                        .multiply(BigDecimal.valueOf(count))
                        .longValue());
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
}
