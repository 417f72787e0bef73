package com.jitrace.app.measurement;

import com.jitrace.app.table.DecimalMark;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.NumberParser;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.text.TestResultParser;
import com.jitrace.spi.MeasuredValue;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The one reader of measured values (docs/integrate/inputs.md). It gives a value in the unit of its field, or the cause why it cannot. */
public final class MeasuredValueReader {
    private static final int CHARACTERS_MAX = 100;
    private static final int UNIT_CHARACTERS_MAX = 40;
    private static final int WHOLE_DIGITS_MAX = 15;
    private static final int DECIMALS_MAX = 15;
    private static final int TYPED_DECIMALS = 9;

    /** A number with so many digits was computed, because no instrument shows them. */
    private static final int COMPUTED_DIGITS = 14;

    /** Fewer than a double has, so that the errors of a few operations vanish too. */
    private static final MathContext WITHOUT_BINARY_TAIL = new MathContext(COMPUTED_DIGITS);

    /** Fewer than the library's factors have. */
    private static final MathContext WITHOUT_FACTOR_TAIL = new MathContext(18);

    /** A conversion that does not come out even keeps this many digits, or one more than were written. */
    private static final int CONVERTED_DIGITS = 6;

    private static final int ROUNDED_DIGITS_MIN = 3;

    /** A factor like 1000, 500 or 60 adds no more digits, and its result is never rounded. */
    private static final int EVEN_FACTOR_DIGITS = 1;

    private static final Pattern NO_VALUE = Pattern.compile("(?i)|-{1,3}|/|n[/.]? ?a\\.?|k\\. ?a\\.|无|不适用");
    private static final Pattern NOT_DETECTED =
            Pattern.compile("(?i)n\\.? ?d\\.?|n\\. ?n\\.|not detected|bdl|< ?(lod|mdl|dl)|未检出|未检测到|nicht nachweisbar");

    /** The sign of a bound, the number, and the unit. Only a blank separates a unit that begins with a digit. */
    private static final Pattern VALUE = Pattern.compile("([<>≤≥]?) ?([+-]?[0-9.,'’ ]*?[0-9](?:[eE][+-]?[0-9]{1,2})?万?)"
            + "(?: (1/\\p{L}+)| ?([^0-9.,'’ +±~-].*))?");

    private final MeasuredQuantity quantity;
    private final DecimalMark decimalMark;

    public MeasuredValueReader(MeasuredQuantity quantity, DecimalMark decimalMark) {
        this.quantity = quantity;
        this.decimalMark = decimalMark;
    }

    /** Whether the text is empty or says that nothing was measured. */
    public static boolean isNoValue(String typed) {
        return NO_VALUE.matcher(SpellingNormaliser.plain(typed)).matches();
    }

    /** For a number without limits that is typed into a form, and is no bound. Empty if it cannot be read. */
    public static Optional<BigDecimal> exactNumber(String typed, String unit) {
        MeasuredReading reading = new MeasuredValueReader(
                        MeasuredQuantity.withoutLimits(unit, TYPED_DECIMALS), DecimalMark.NO_FILE)
                .read(MeasuredText.of(typed));
        return reading instanceof MeasuredReading.Read(MeasuredValue value) && value.isExact()
                ? Optional.of(value.number())
                : Optional.empty();
    }

    /** For a characteristic in words: the expected ones if the typed text means the same, else the typed text. */
    public static String asExpected(String typed, String expected) {
        String plain = SpellingNormaliser.plain(typed);
        Optional<Boolean> verdict = TestResultParser.read(expected);
        // the case of a designation matters: the fit H7 is not h7
        boolean same = plain.equals(expected)
                || (plain.equalsIgnoreCase(expected) && plain.matches("[\\p{L} -]{3,}"))
                || (verdict.isPresent() && verdict.equals(TestResultParser.read(plain)))
                || (NOT_DETECTED.matcher(expected).matches()
                        && NOT_DETECTED.matcher(plain).matches());
        return same ? expected : typed;
    }

    public MeasuredReading read(MeasuredText written) {
        if (written.text().length() > CHARACTERS_MAX) {
            return unreadable(UnreadableCause.NOT_A_NUMBER, "");
        }
        String text = withPlainSigns(written.text());
        if (NO_VALUE.matcher(text).matches()) {
            return new MeasuredReading.NoValue();
        } else if (NOT_DETECTED.matcher(text).matches()) {
            return new MeasuredReading.Read(MeasuredValue.NOT_DETECTED);
        }
        Matcher parts = VALUE.matcher(text);
        List<BigDecimal> meanings = parts.matches() ? NumberParser.meanings(parts.group(2)) : List.of();
        if (meanings.isEmpty()) {
            boolean verdict = TestResultParser.read(text).isPresent();
            return unreadable(verdict ? UnreadableCause.VERDICT_FOR_NUMBER : UnreadableCause.NOT_A_NUMBER, "");
        }
        String own = parts.group(3) == null ? parts.group(4) : parts.group(3);
        return read(
                MeasuredValue.Relation.of(parts.group(1)),
                meanings,
                parts.group(2).contains(","),
                own == null ? written.units() : List.of(own));
    }

    private MeasuredReading read(
            MeasuredValue.Relation relation, List<BigDecimal> meanings, boolean hasComma, List<String> units) {
        String unit = units.isEmpty() ? "" : units.getFirst().strip();
        if (units.stream().anyMatch(one -> one.length() > UNIT_CHARACTERS_MAX)) {
            return unreadable(UnreadableCause.UNIT_UNKNOWN, unit);
        }
        UnitConversion conversion = UnitConversion.of(unit, quantity.unit());
        if (units.size() > 1
                && !conversion.equals(UnitConversion.of(units.getLast().strip(), quantity.unit()))) {
            return unreadable(UnreadableCause.UNITS_DISAGREE, String.join(", ", units));
        }
        return switch (conversion) {
            case UnitConversion.Impossible impossible -> unreadable(impossible.cause(), unit);
            case UnitConversion.None none -> settle(relation, meanings, hasComma, this::asWritten);
            case UnitConversion.Between between ->
                settle(relation, meanings, hasComma, number -> converted(number, between));
        };
    }

    private MeasuredReading settle(
            MeasuredValue.Relation relation,
            List<BigDecimal> meanings,
            boolean hasComma,
            UnaryOperator<BigDecimal> inUnit) {
        BigDecimal first = inUnit.apply(meanings.getFirst());
        Optional<BigDecimal> meant =
                meanings.size() == 1 ? Optional.of(first) : meant(first, inUnit.apply(meanings.getLast()), hasComma);
        if (meant.isEmpty()) {
            return new MeasuredReading.Unreadable(
                    UnreadableCause.NUMBER_AMBIGUOUS,
                    LocalisableMessage.of(
                            "measured.NUMBER_AMBIGUOUS",
                            unmistakable(meanings.getFirst()),
                            meanings.getLast().toPlainString()));
        }
        return meant.get().precision() - meant.get().scale() > WHOLE_DIGITS_MAX
                        || meant.get().scale() > DECIMALS_MAX
                ? unreadable(UnreadableCause.NOT_A_NUMBER, "")
                : new MeasuredReading.Read(new MeasuredValue(relation, meant.get()));
    }

    /** Chooses between the two meanings of a number like 3.450, by its file and then by its limits. */
    private Optional<BigDecimal> meant(BigDecimal withDecimals, BigDecimal withThousands, boolean hasComma) {
        boolean decimalsNear = quantity.isNearALimit(withDecimals);
        boolean thousandsNear = quantity.isNearALimit(withThousands);
        DecimalMark own = hasComma ? DecimalMark.COMMA : DecimalMark.POINT;
        if (decimalMark == own || (decimalMark == DecimalMark.NO_FILE && !hasComma && quantity.decimals() > 0)) {
            boolean looksLikeASlip = thousandsNear && quantity.passes(withThousands) && !quantity.passes(withDecimals);
            return looksLikeASlip ? Optional.empty() : Optional.of(withDecimals);
        } else if (quantity.possible().test(withDecimals) != quantity.possible().test(withThousands)) {
            return Optional.of(quantity.possible().test(withDecimals) ? withDecimals : withThousands);
        } else if (decimalMark == DecimalMark.COMMA || decimalMark == DecimalMark.POINT) {
            return decimalsNear && !thousandsNear ? Optional.empty() : Optional.of(withThousands);
        } else if (decimalsNear != thousandsNear) {
            // a point stands between thousands only in a file that shows it
            return decimalsNear
                    ? Optional.of(withDecimals)
                    : Optional.of(withThousands).filter(any -> hasComma);
        }
        boolean open = hasComma
                || decimalsNear
                || quantity.decimals() == 0
                || decimalMark == DecimalMark.UNKNOWN_WITH_SEMICOLONS;
        return open ? Optional.empty() : Optional.of(withDecimals);
    }

    /** With another number of decimals than three. */
    private static String unmistakable(BigDecimal number) {
        BigDecimal stripped = number.stripTrailingZeros();
        return (stripped.scale() == 3 ? stripped.setScale(4, RoundingMode.UNNECESSARY) : stripped).toPlainString();
    }

    private BigDecimal asWritten(BigDecimal number) {
        return isComputed(number) ? rounded(withoutBinaryTail(number), quantity.decimals()) : number;
    }

    private BigDecimal converted(BigDecimal number, UnitConversion.Between units) {
        BigDecimal written = isComputed(number) ? withoutBinaryTail(number) : number;
        BigDecimal exact = units.written()
                .convert(written, units.wanted())
                .round(WITHOUT_FACTOR_TAIL)
                .stripTrailingZeros();
        if (exact.precision() - exact.scale() < -WITHOUT_FACTOR_TAIL.getPrecision()) {
            return BigDecimal.ZERO;
        }
        boolean isEven = !isComputed(number) && exact.precision() <= written.precision() + EVEN_FACTOR_DIGITS;
        if (isEven || (exact.precision() < COMPUTED_DIGITS && exact.scale() <= quantity.decimals())) {
            return exact;
        }
        int wholeDigits = exact.precision() - exact.scale();
        int wanted = Math.max(CONVERTED_DIGITS, written.precision() + 1) - wholeDigits;
        // a field that is too coarse for the value refuses it: a pound is not 0 kg
        return rounded(exact, Math.max(ROUNDED_DIGITS_MIN - wholeDigits, Math.clamp(wanted, 0, quantity.decimals())));
    }

    private static boolean isComputed(BigDecimal number) {
        return number.scale() > 0 && number.precision() >= COMPUTED_DIGITS && number.scale() > CONVERTED_DIGITS;
    }

    /** Controllers compute with floats, so their 49.7 arrives as 49.70000076293945. */
    private static BigDecimal withoutBinaryTail(BigDecimal number) {
        BigDecimal rounded = number.round(WITHOUT_BINARY_TAIL);
        float single = number.floatValue();
        return Float.isFinite(single) && new BigDecimal(single, WITHOUT_BINARY_TAIL).compareTo(rounded) == 0
                ? new BigDecimal(Float.toString(single))
                : rounded;
    }

    /** Rounding never carries a value across a limit: 15.996 bar fail "at least 16" also with one decimal. */
    private BigDecimal rounded(BigDecimal number, int decimals) {
        BigDecimal nearest = number.setScale(decimals, RoundingMode.HALF_UP);
        RoundingMode away = nearest.compareTo(number) > 0 ? RoundingMode.FLOOR : RoundingMode.CEILING;
        return (quantity.passes(nearest) == quantity.passes(number) ? nearest : number.setScale(decimals, away))
                .stripTrailingZeros();
    }

    private MeasuredReading unreadable(UnreadableCause cause, String unit) {
        boolean plain = quantity.unit().isEmpty() || quantity.unit().equals("1");
        String key = plain && cause.isAboutUnit() ? "measured.no-unit" : "measured." + cause.name();
        return new MeasuredReading.Unreadable(
                cause, LocalisableMessage.of(key, UnitSpellings.drawn(unit), UnitSpellings.drawn(quantity.unit())));
    }

    private static String withPlainSigns(String typed) {
        if (typed.chars().allMatch(c -> c >= '-' && c <= '9')) {
            return typed;
        }
        // a power of ten must not be flattened into further digits, and the Chinese full stop is typed for a point
        return SpellingNormaliser.plain(typed.replace('º', '°').replaceAll("(?<=[0-9])(?=[⁰¹²³⁴-⁹⁻])", "^"))
                .replace('。', '.')
                .replaceFirst("^(<=|≦|⩽)", "≤")
                .replaceFirst("^(>=|≧|⩾)", "≥")
                .replaceFirst("^小于", "<")
                .replaceFirst("^大于", ">");
    }
}
