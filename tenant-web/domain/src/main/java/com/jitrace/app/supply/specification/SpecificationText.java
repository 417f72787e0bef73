package com.jitrace.app.supply.specification;

import com.jitrace.app.measurement.MeasuredValueReader;
import com.jitrace.app.measurement.UnitSpellings;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Reads and writes characteristics as text, one in each line: {@code length; 10.0; -0.05; +0.1; mm} (nominal, lower, upper, unit; a limit may be
 * empty) or {@code material = 1.4301}; {@code ; optional} and {@code ; confidential} may follow.
 */
public final class SpecificationText {
    private static final int NUMBER_FIELDS = 5;

    public sealed interface Reading permits Read, Unread {}

    public record Read(List<SpecificationCharacteristic> characteristics) implements Reading {}

    /** @param line the first unreadable line, as typed */
    public record Unread(String line) implements Reading {}

    private SpecificationText() {}

    public static Reading read(String text) {
        List<SpecificationCharacteristic> all = new ArrayList<>();
        for (String line : text.split("\\R")) {
            if (!line.isBlank()) {
                Optional<SpecificationCharacteristic> one = line(line);
                if (one.isEmpty()) {
                    return new Unread(line.strip());
                }
                all.add(one.get());
            }
        }
        return new Read(all);
    }

    private static Optional<SpecificationCharacteristic> line(String line) {
        List<String> fields = new ArrayList<>(
                Arrays.stream(line.split("[;；]", -1)).map(String::strip).toList());
        boolean optional = takeFlag(fields, "optional");
        boolean confidential = takeFlag(fields, "confidential");
        int equals = fields.get(0).replace('＝', '=').indexOf('=');
        try {
            if (fields.size() == 1 && equals > 0) {
                String name = fields.get(0).substring(0, equals).strip();
                NominalValue words = new NominalValue.Words(
                        fields.get(0).substring(equals + 1).strip());
                return Optional.of(new SpecificationCharacteristic(name, "", words, !optional, confidential));
            }
            if (fields.size() != NUMBER_FIELDS) {
                return Optional.empty();
            }
            String unit = UnitSpellings.stored(fields.get(4));
            NominalValue number = new NominalValue.Number(
                    decimal(fields.get(1), unit), limit(fields.get(2), unit), limit(fields.get(3), unit));
            return Optional.of(new SpecificationCharacteristic(fields.get(0), unit, number, !optional, confidential));
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty(); // the caller gets the line and can show it to the user
        }
    }

    private static boolean takeFlag(List<String> fields, String flag) {
        return fields.size() > 1
                && fields.subList(1, fields.size())
                        .removeIf(field -> field.toLowerCase(Locale.ROOT).equals(flag));
    }

    private static BigDecimal decimal(String text, String unit) {
        return Decimal.read(text)
                .or(() -> MeasuredValueReader.exactNumber(text, unit))
                .orElseThrow(() -> new IllegalArgumentException("not a decimal: " + text));
    }

    private static Optional<BigDecimal> limit(String text, String unit) {
        return text.isEmpty() ? Optional.empty() : Optional.of(decimal(text, unit));
    }

    /** The characteristics as text that {@link #read} accepts. */
    public static String write(List<SpecificationCharacteristic> characteristics) {
        return characteristics.stream().map(SpecificationText::line).collect(Collectors.joining("\n"));
    }

    private static String line(SpecificationCharacteristic one) {
        String flags = (one.required() ? "" : "; optional") + (one.confidential() ? "; confidential" : "");
        if (one.target() instanceof NominalValue.Number number) {
            return String.join(
                            "; ",
                            one.name(),
                            Decimal.written(number.nominal()),
                            number.lower().map(Decimal::written).orElse(""),
                            number.upper().map(Decimal::written).orElse(""),
                            SpecificationCharacteristic.asDrawn(one.unit()))
                    + flags;
        }
        return one.name() + " = " + ((NominalValue.Words) one.target()).expected() + flags;
    }
}
