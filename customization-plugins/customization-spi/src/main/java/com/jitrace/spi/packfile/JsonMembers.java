package com.jitrace.spi.packfile;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds a JSON object without its empty members. */
final class JsonMembers {
    static final JsonProvider JSON = JsonProvider.provider();

    private final JsonObjectBuilder members = JSON.createObjectBuilder();

    static JsonValue of(String text) {
        return JSON.createValue(text);
    }

    static JsonValue of(Operand operand) {
        return switch (operand) {
            case Operand.OfFact other ->
                new JsonMembers().text("fact", other.fact()).build();
            case Operand.Constants constants ->
                constants.values().size() == 1
                        ? of(constants.values().getFirst())
                        : array(constants.values().stream().map(JsonMembers::of));
        };
    }

    static JsonValue array(Stream<JsonValue> elements) {
        JsonArrayBuilder array = JSON.createArrayBuilder();
        elements.forEach(array::add);
        return array.build();
    }

    JsonMembers text(String key, String text) {
        return text.isEmpty() ? this : add(key, of(text));
    }

    JsonMembers number(String key, int number, int usual) {
        return number == usual ? this : add(key, JSON.createValue(number));
    }

    JsonMembers flag(String key, boolean flag) {
        return flag ? add(key, JsonValue.TRUE) : this;
    }

    JsonMembers operand(String key, Operand operand) {
        return operand.equals(Operand.NONE) ? this : add(key, of(operand));
    }

    JsonMembers localized(String key, LocalizedText text) {
        if (Set.of("").containsAll(text.byLanguage().keySet())) {
            return text(key, text.in(Locale.ROOT));
        }
        JsonMembers languages = new JsonMembers();
        text.byLanguage().forEach(languages::text);
        return add(key, languages.build());
    }

    JsonMembers texts(String key, List<String> texts) {
        return list(key, texts, JsonMembers::of);
    }

    <T> JsonMembers list(String key, List<T> elements, Function<T, JsonValue> write) {
        return elements.isEmpty() ? this : add(key, array(elements.stream().map(write)));
    }

    private JsonMembers add(String key, JsonValue value) {
        members.add(key, value);
        return this;
    }

    JsonObject build() {
        return members.build();
    }
}
