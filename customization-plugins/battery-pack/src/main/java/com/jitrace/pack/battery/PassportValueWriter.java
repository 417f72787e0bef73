package com.jitrace.pack.battery;

import com.jitrace.spi.DocumentValue;
import com.jitrace.spi.DocumentValue.Kind;
import com.jitrace.spi.PassportView;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.ValueType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Puts a passport's values below one place of a document. What the passport lacks is left out. */
record PassportValueWriter(PassportView passport, String prefix, List<DocumentValue> written) {
    PassportValueWriter at(String path) {
        return new PassportValueWriter(passport, prefix + path + ".", written);
    }

    Optional<String> value(String field) {
        return Optional.ofNullable(passport.values().byId().get(attribute(field).id()));
    }

    Optional<BigDecimal> number(String field) {
        return value(field).map(BigDecimal::new);
    }

    void put(String path, Kind kind, String text) {
        written.add(new DocumentValue(prefix + path, kind, text));
    }

    void text(String path, String text) {
        put(path, Kind.TEXT, text);
    }

    void decimal(String path, BigDecimal number) {
        put(path, Kind.NUMBER, number.stripTrailingZeros().toPlainString());
    }

    void copy(String path, String field) {
        Kind kind = switch (attribute(field).type()) {
            case ValueType.Decimal decimal -> Kind.NUMBER;
            case ValueType.WholeNumber whole -> Kind.NUMBER;
            case ValueType.YesNo yesNo -> Kind.YES_NO;
            default -> Kind.TEXT;
        };
        value(field).ifPresent(value -> put(path, kind, value));
    }

    /** For a place that takes only an address, while the field also takes words. */
    void link(String path, String field) {
        value(field).filter(value -> value.matches("https?://\\S+")).ifPresent(value -> text(path, value));
    }

    void quantity(String path, String field) {
        copy(path + ".value", field);
        value(field).flatMap(value -> attribute(field).unit()).ifPresent(unit -> text(path + ".unitCode", unit.code()));
    }

    /** @param path with {@code []} at the place of the list */
    void list(String path, String field) {
        List<String> elements = elements(field);
        for (int i = 0; i < elements.size(); i++) {
            text(path.replace("[]", "." + i), elements.get(i));
        }
    }

    /** @param row gets the place and the cells of each row */
    void table(String path, String field, BiConsumer<PassportValueWriter, List<String>> row) {
        List<String> rows = elements(field);
        for (int i = 0; i < rows.size(); i++) {
            row.accept(
                    at(path + "." + i),
                    Stream.of(rows.get(i).split("\\|", -1)).map(String::strip).toList());
        }
    }

    private List<String> elements(String field) {
        return Stream.of(value(field).orElse("").split("[;；]", -1))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .toList();
    }

    private static ProductAttribute attribute(String field) {
        return Objects.requireNonNull(BatteryPassport.ATTRIBUTES.get(field), field);
    }
}
