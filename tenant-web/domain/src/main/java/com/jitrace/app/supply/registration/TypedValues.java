package com.jitrace.app.supply.registration;

import com.jitrace.app.supply.specification.Characteristic;
import com.jitrace.app.supply.specification.Decimal;
import com.jitrace.app.supply.specification.NominalValue;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.text.WrittenNumber;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes typed names, numbers and words as the specification does. What has no clear meaning stays as it is, and the check names it. */
final class TypedValues {
    private static final Pattern WITH_UNIT = Pattern.compile("(.*\\S) ?[(（]([^(（]+)[)）]");

    /** The forms of ASCII that Chinese and Japanese keyboards type. */
    private static final Pattern WIDE = Pattern.compile("[！-～]+");

    /** Units in capitals that can mean milli as well as mega. */
    private static final Pattern MILLI_OR_MEGA = Pattern.compile("\\bM(W|V|PA|OHM|N|J)\\b");

    /** What a laboratory writes for a value beyond what it can measure. */
    private static final Pattern BOUND = Pattern.compile("([<>]) ?(.+)");

    private static final Pattern NO_VALUE = Pattern.compile("(?i)-{1,3}|/|n[/.]? ?a\\.?|k\\. ?a\\.|无|不适用");

    private TypedValues() {}

    static Map<String, RecordCheck.Cell> asSpecified(Specification specification, Map<String, RecordCheck.Cell> typed) {
        Map<String, RecordCheck.Cell> values = new LinkedHashMap<>();
        typed.forEach((name, cell) -> {
            Optional<Characteristic> found = named(specification, name);
            String unit = cell.unit();
            Matcher bracketed = WITH_UNIT.matcher(name);
            if (found.isEmpty()
                    && unit.isEmpty()
                    && name.length() <= RecordFile.HEADER_CHARACTERS_MAX
                    && bracketed.matches()) {
                found = named(specification, bracketed.group(1));
                unit = bracketed.group(2);
            }
            found = found.filter(one ->
                    one.name().equals(name) || !(typed.containsKey(one.name()) || values.containsKey(one.name())));
            if (found.isPresent()) {
                values.put(
                        found.get().name(),
                        value(found.get(), withUnitOf(found.get(), cell.text().strip()), unitOf(found.get(), unit)));
            } else if (!RecordFile.OF_CODE_LISTS.contains(name)) {
                values.put(name, cell);
            }
        });
        return values;
    }

    /** For a file with decimal commas: "1.250" is 1250 there, if that is near the nominal value. */
    static RecordCheck.Cell withoutThousandsPoint(Characteristic characteristic, RecordCheck.Cell cell) {
        return characteristic.target() instanceof NominalValue.Number target
                ? WrittenNumber.meanings(cell.text(), "").stream()
                        .skip(1)
                        .filter(number -> isNear(number.abs(), target.nominal().abs()))
                        .findFirst()
                        .map(number -> new RecordCheck.Cell(number.toPlainString(), cell.unit()))
                        .orElse(cell)
                : cell;
    }

    private static Optional<Characteristic> named(Specification specification, String name) {
        List<Characteristic> alike = specification.characteristics().stream()
                .filter(one -> one.name().equalsIgnoreCase(name))
                .toList();
        return alike.stream()
                .filter(one -> alike.size() == 1 || one.name().equals(name))
                .findFirst();
    }

    /** The specified unit, if the typed one is that in capitals and can mean no other. */
    private static String unitOf(Characteristic characteristic, String typed) {
        String unit = Characteristic.asUcum(typed);
        boolean capitals = unit.equals(characteristic.unit().toUpperCase(Locale.ROOT));
        return capitals && !MILLI_OR_MEGA.matcher(unit).find() ? characteristic.unit() : unit;
    }

    /** The same for a unit behind a number. */
    private static String withUnitOf(Characteristic characteristic, String text) {
        String capitals = characteristic.unit().toUpperCase(Locale.ROOT);
        return text.endsWith(capitals)
                ? text.substring(0, text.length() - capitals.length()) + unitOf(characteristic, capitals)
                : text;
    }

    /** Whether a characteristic is meant by this name. */
    static boolean isCharacteristic(Specification specification, String name) {
        return named(specification, name).isPresent();
    }

    private static RecordCheck.Cell value(Characteristic characteristic, String text, String unit) {
        String plain = SpellingNormaliser.plain(text);
        if (NO_VALUE.matcher(plain).matches() && characteristic.target().fit(text) != NominalValue.Fit.FITS) {
            return new RecordCheck.Cell("", unit);
        }
        Matcher bound = BOUND.matcher(plain);
        if (characteristic.target() instanceof NominalValue.Number && bound.matches()) {
            RecordCheck.Cell end = exactValue(characteristic, bound.group(2), unit);
            if (Decimal.read(end.text()).isPresent()) {
                return new RecordCheck.Cell(bound.group(1) + end.text(), end.unit());
            }
        }
        return exactValue(characteristic, text, unit);
    }

    private static RecordCheck.Cell exactValue(Characteristic characteristic, String text, String unit) {
        if (characteristic.target() instanceof NominalValue.Number target
                && Decimal.read(text).isEmpty()) {
            String meant = unit.isEmpty() && text.endsWith(characteristic.unit()) ? characteristic.unit() : unit;
            List<BigDecimal> meanings = WrittenNumber.meanings(text, meant);
            // "49,125" has two meanings that differ by a factor of 1,000
            return meanings.stream()
                    .filter(number -> meanings.size() == 1
                            || isNear(number.abs(), target.nominal().abs()))
                    .findFirst()
                    .map(number -> new RecordCheck.Cell(number.toPlainString(), meant))
                    .orElse(new RecordCheck.Cell(text, unit));
        }
        boolean word = characteristic.target() instanceof NominalValue.Words words
                && !text.equals(words.expected())
                && isSpelledOtherwise(text, words.expected());
        return new RecordCheck.Cell(word ? characteristic.target().shown() : text, unit);
    }

    /** Width never matters, but the case of a designation does: the fit H7 is not h7. */
    private static boolean isSpelledOtherwise(String typed, String expected) {
        String narrow = WIDE.matcher(typed)
                .replaceAll(wide -> Matcher.quoteReplacement(SpellingNormaliser.plain(wide.group())));
        return narrow.equals(expected) || (narrow.equalsIgnoreCase(expected) && narrow.matches("[\\p{L} -]{3,}"));
    }

    /** Whether a cell is left with two meanings as a number. */
    static boolean isAmbiguous(Specification specification, String name, RecordCheck.Cell cell) {
        return Decimal.read(cell.text()).isEmpty()
                && named(specification, name)
                        .filter(one -> one.target() instanceof NominalValue.Number
                                && WrittenNumber.meanings(cell.text(), one.unit())
                                                .size()
                                        > 1)
                        .isPresent();
    }

    private static boolean isNear(BigDecimal number, BigDecimal nominal) {
        return number.movePointRight(1).compareTo(nominal) > 0
                && number.movePointLeft(1).compareTo(nominal) < 0;
    }
}
