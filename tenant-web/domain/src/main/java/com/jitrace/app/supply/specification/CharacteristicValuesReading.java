package com.jitrace.app.supply.specification;

import com.jitrace.app.measurement.MeasuredReading;
import com.jitrace.app.measurement.MeasuredText;
import com.jitrace.app.measurement.MeasuredValueReader;
import com.jitrace.app.measurement.UnreadableCause;
import com.jitrace.app.table.DecimalMark;
import com.jitrace.app.text.LocalisableMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The values of one part, read by its specification: for part records, suppliers' sheets and gates.
 *
 * @param values those that could be read, with the names and units of the specification
 * @param unreadable errors of the sender, which are no deviations of the part
 * @param unknown names that are no characteristic, or a second spelling of one
 */
public record CharacteristicValuesReading(MeasuredValues values, List<Unreadable> unreadable, List<String> unknown) {
    /** @param text as it was written */
    public record Unreadable(String name, String text, UnreadableCause cause, LocalisableMessage why) {}

    /** @param written by the name of the characteristic, in any case; blank ones count as missing */
    public static CharacteristicValuesReading of(
            Specification specification, Map<String, MeasuredText> written, DecimalMark decimalMark) {
        Map<String, MeasuredValues.Value> values = new LinkedHashMap<>();
        List<Unreadable> unreadable = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        written.forEach((name, cell) -> {
            if (cell.text().isBlank()) {
                return;
            }
            Optional<SpecificationCharacteristic> found = specification
                    .characteristic(name)
                    .filter(one -> one.name().equals(name)
                            || !(written.containsKey(one.name()) || values.containsKey(one.name())));
            if (found.isEmpty()) {
                unknown.add(name);
            } else {
                read(found.get(), cell, decimalMark, unreadable)
                        .ifPresent(text -> values.put(
                                found.get().name(),
                                new MeasuredValues.Value(text, found.get().unit())));
            }
        });
        return new CharacteristicValuesReading(
                new MeasuredValues(values), List.copyOf(unreadable), List.copyOf(unknown));
    }

    /** For values from a form or a request. */
    public static CharacteristicValuesReading of(Specification specification, MeasuredValues sent) {
        Map<String, MeasuredText> written = new LinkedHashMap<>();
        sent.names()
                .forEach(name -> sent.value(name)
                        .ifPresent(value -> written.put(name, MeasuredText.of(value.text(), value.unit()))));
        return of(specification, written, DecimalMark.NO_FILE);
    }

    private static Optional<String> read(
            SpecificationCharacteristic characteristic,
            MeasuredText cell,
            DecimalMark decimalMark,
            List<Unreadable> unreadable) {
        String text = cell.text().strip();
        if (text.length() > MeasuredValues.Value.CHARACTERS_MAX) {
            unreadable.add(new Unreadable(
                    characteristic.name(),
                    text,
                    UnreadableCause.NOT_A_NUMBER,
                    LocalisableMessage.of("part.fault.VALUE_FORM")));
            return Optional.empty();
        }
        return switch (characteristic.target()) {
            case NominalValue.Words words ->
                Optional.of(MeasuredValueReader.asExpected(text, words.expected()))
                        .filter(read ->
                                !MeasuredValueReader.isNoValue(read) || words.fit(read) == NominalValue.Fit.FITS);
            case NominalValue.Number number ->
                switch (new MeasuredValueReader(number.quantity(characteristic.unit()), decimalMark).read(cell)) {
                    case MeasuredReading.Read read -> Optional.of(read.value().written());
                    case MeasuredReading.NoValue none -> Optional.empty();
                    case MeasuredReading.Unreadable error -> {
                        unreadable.add(new Unreadable(characteristic.name(), text, error.cause(), error.why()));
                        yield Optional.empty();
                    }
                };
        };
    }
}
