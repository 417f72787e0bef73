package com.jitrace.app.supply.registration;

import com.jitrace.app.supply.specification.Decimal;
import com.jitrace.app.supply.specification.NominalValue;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import com.jitrace.app.text.NumberParser;
import com.jitrace.app.text.SpellingNormaliser;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes typed names, numbers and words as the specification does. What has no clear meaning stays as it is, and the check names it. */
final class MeasuredValueNormaliser {
    private static final Pattern WITH_UNIT = Pattern.compile("(.*\\S) ?[(（]([^(（]+)[)）]");

    /** The forms of ASCII that Chinese and Japanese keyboards type. */
    private static final Pattern WIDE = Pattern.compile("[！-～]+");

    /** Units in capitals that can mean milli as well as mega. */
    private static final Pattern MILLI_OR_MEGA = Pattern.compile("\\bM(W|V|PA|OHM|N|J)\\b");

    /** What a laboratory writes for a value beyond what it can measure. */
    private static final Pattern BOUND = Pattern.compile("([<>]) ?(.+)");

    private static final Pattern NO_VALUE = Pattern.compile("(?i)-{1,3}|/|n[/.]? ?a\\.?|k\\. ?a\\.|无|不适用");

    private MeasuredValueNormaliser() {}

    static Map<String, PartRecordCheck.Cell> asSpecified(
            Specification specification, Map<String, PartRecordCheck.Cell> typed) {
        Map<String, PartRecordCheck.Cell> values = new LinkedHashMap<>();
        typed.forEach((name, cell) -> {
            Optional<SpecificationCharacteristic> found = named(specification, name);
            String unit = cell.unit();
            Matcher bracketed = WITH_UNIT.matcher(name);
            if (found.isEmpty()
                    && unit.isEmpty()
                    && name.length() <= PartRecordFile.HEADER_CHARACTERS_MAX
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
            } else if (!PartRecordFile.OF_CODE_LISTS.contains(name)) {
                values.put(name, cell);
            }
        });
        return values;
    }

    /** For a file with decimal commas: "1.250" is 1250 there, if that is near the nominal value. */
    static PartRecordCheck.Cell withoutThousandsPoint(
            SpecificationCharacteristic characteristic, PartRecordCheck.Cell cell) {
        return characteristic.target() instanceof NominalValue.Number target
                ? NumberParser.meanings(cell.text(), "").stream()
                        .skip(1)
                        .filter(number -> isNear(number.abs(), target.nominal().abs()))
                        .findFirst()
                        .map(number -> new PartRecordCheck.Cell(number.toPlainString(), cell.unit()))
                        .orElse(cell)
                : cell;
    }

    private static Optional<SpecificationCharacteristic> named(Specification specification, String name) {
        List<SpecificationCharacteristic> alike = specification.characteristics().stream()
                .filter(one -> one.name().equalsIgnoreCase(name))
                .toList();
        return alike.stream()
                .filter(one -> alike.size() == 1 || one.name().equals(name))
                .findFirst();
    }

    /** The specified unit, if the typed one is that in capitals and can mean no other. */
    private static String unitOf(SpecificationCharacteristic characteristic, String typed) {
        String unit = SpecificationCharacteristic.asUcum(typed);
        boolean capitals = unit.equals(characteristic.unit().toUpperCase(Locale.ROOT));
        return capitals && !MILLI_OR_MEGA.matcher(unit).find() ? characteristic.unit() : unit;
    }

    /** The same for a unit behind a number. */
    private static String withUnitOf(SpecificationCharacteristic characteristic, String text) {
        String capitals = characteristic.unit().toUpperCase(Locale.ROOT);
        return text.endsWith(capitals)
                ? text.substring(0, text.length() - capitals.length()) + unitOf(characteristic, capitals)
                : text;
    }

    /** Whether a characteristic is meant by this name. */
    static boolean isCharacteristic(Specification specification, String name) {
        return named(specification, name).isPresent();
    }

    private static PartRecordCheck.Cell value(SpecificationCharacteristic characteristic, String text, String unit) {
        String plain = SpellingNormaliser.plain(text);
        if (NO_VALUE.matcher(plain).matches() && characteristic.target().fit(text) != NominalValue.Fit.FITS) {
            return new PartRecordCheck.Cell("", unit);
        }
        Matcher bound = BOUND.matcher(plain);
        if (characteristic.target() instanceof NominalValue.Number && bound.matches()) {
            PartRecordCheck.Cell end = exactValue(characteristic, bound.group(2), unit);
            if (Decimal.read(end.text()).isPresent()) {
                return new PartRecordCheck.Cell(bound.group(1) + end.text(), end.unit());
            }
        }
        return exactValue(characteristic, text, unit);
    }

    private static PartRecordCheck.Cell exactValue(
            SpecificationCharacteristic characteristic, String text, String unit) {
        if (characteristic.target() instanceof NominalValue.Number target
                && Decimal.read(text).isEmpty()) {
            String meant = unit.isEmpty() && text.endsWith(characteristic.unit()) ? characteristic.unit() : unit;
            List<BigDecimal> meanings = NumberParser.meanings(text, meant);
            // "49,125" has two meanings that differ by a factor of 1,000
            return meanings.stream()
                    .filter(number -> meanings.size() == 1
                            || isNear(number.abs(), target.nominal().abs()))
                    .findFirst()
                    .map(number -> new PartRecordCheck.Cell(number.toPlainString(), meant))
                    .orElse(new PartRecordCheck.Cell(text, unit));
        }
        boolean word = characteristic.target() instanceof NominalValue.Words words
                && !text.equals(words.expected())
                && isSpelledOtherwise(text, words.expected());
        return new PartRecordCheck.Cell(word ? characteristic.target().shown() : text, unit);
    }

    /** Width never matters, but the case of a designation does: the fit H7 is not h7. */
    private static boolean isSpelledOtherwise(String typed, String expected) {
        String narrow = WIDE.matcher(typed)
                .replaceAll(wide -> Matcher.quoteReplacement(SpellingNormaliser.plain(wide.group())));
        return narrow.equals(expected) || (narrow.equalsIgnoreCase(expected) && narrow.matches("[\\p{L} -]{3,}"));
    }

    /** Whether a cell is left with two meanings as a number. */
    static boolean isAmbiguous(Specification specification, String name, PartRecordCheck.Cell cell) {
        return Decimal.read(cell.text()).isEmpty()
                && named(specification, name)
                        .filter(one -> one.target() instanceof NominalValue.Number
                                && NumberParser.meanings(cell.text(), one.unit())
                                                .size()
                                        > 1)
                        .isPresent();
    }

    private static boolean isNear(BigDecimal number, BigDecimal nominal) {
        return number.movePointRight(1).compareTo(nominal) > 0
                && number.movePointLeft(1).compareTo(nominal) < 0;
    }
}
