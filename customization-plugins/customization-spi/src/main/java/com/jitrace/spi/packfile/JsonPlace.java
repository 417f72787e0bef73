package com.jitrace.spi.packfile;

import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A value in a JSON document that knows its place. Each accessor throws {@link Unreadable} for a value of another form. */
record JsonPlace(String place, JsonValue value) {
    private static final int NUMBER_DIGITS_MAX = 30;

    static final class Unreadable extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final transient PackFileFault fault;

        Unreadable(PackFileFault fault) {
            super(fault.toString(), null, false, false);
            this.fault = fault;
        }
    }

    Unreadable fault(PackFileFault.Cause cause, Object... arguments) {
        return new Unreadable(PackFileFault.of(place, cause, arguments));
    }

    Unreadable expected(String form) {
        return fault(PackFileFault.Cause.WRONG_FORM, form);
    }

    JsonObject object() {
        if (value instanceof JsonObject object) {
            return object;
        }
        throw expected("{…}");
    }

    /** A misspelt key would otherwise switch a rule off unseen. */
    void allowOnly(String... keys) {
        for (String key : object().keySet()) {
            if (!List.of(keys).contains(key)) {
                throw fault(PackFileFault.Cause.UNKNOWN_KEY, key);
            }
        }
    }

    Optional<JsonPlace> find(String key) {
        return Optional.ofNullable(object().get(key))
                .filter(found -> found.getValueType() != JsonValue.ValueType.NULL)
                .map(found -> new JsonPlace(place.isEmpty() ? key : place + "." + key, found));
    }

    JsonPlace get(String key) {
        return find(key).orElseThrow(() -> fault(PackFileFault.Cause.MISSING, key));
    }

    List<JsonPlace> elements() {
        if (value instanceof JsonArray array) {
            return IntStream.range(0, array.size())
                    .mapToObj(index -> new JsonPlace(PackFileFault.element(place, index), array.get(index)))
                    .toList();
        }
        throw expected("[…]");
    }

    /** Empty without the key. */
    <T> List<T> list(String key, Function<JsonPlace, T> read) {
        return find(key).map(JsonPlace::elements).orElse(List.of()).stream()
                .map(read)
                .toList();
    }

    String text() {
        if (value instanceof JsonString text) {
            return text.getString();
        }
        throw expected("\"…\"");
    }

    /** False without the key. */
    boolean flag(String key) {
        Optional<JsonPlace> found = find(key);
        if (found.isPresent() && !found.get().isTruth()) {
            throw found.get().expected("true, false");
        }
        return found.filter(flag -> flag.value.equals(JsonValue.TRUE)).isPresent();
    }

    private boolean isTruth() {
        return value.equals(JsonValue.TRUE) || value.equals(JsonValue.FALSE);
    }

    /** A text, a number or a truth value as the canonical text of a fact's value. */
    String scalar() {
        if (isTruth()) {
            return value.equals(JsonValue.TRUE) ? "yes" : "no";
        } else if (value instanceof JsonNumber number) {
            BigDecimal exact = number.bigDecimalValue();
            if (exact.precision() + Math.abs((long) exact.scale()) > NUMBER_DIGITS_MAX) {
                throw fault(PackFileFault.Cause.VALUE_DOES_NOT_FIT, exact);
            }
            return exact.toPlainString();
        }
        return text();
    }

    LocalizedText localizedText() {
        if (!(value instanceof JsonObject object)) {
            return LocalizedText.of(text());
        }
        Map<String, String> byLanguage = new HashMap<>();
        object.keySet().forEach(tag -> byLanguage.put(tag, get(tag).text()));
        return new LocalizedText(byLanguage);
    }

    /** Empty without the key. */
    LocalizedText localizedText(String key) {
        return find(key).map(JsonPlace::localizedText).orElse(LocalizedText.EMPTY);
    }
}
