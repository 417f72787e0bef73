package com.jitrace.app.web.rest;

import com.jitrace.app.web.testing.ApiDescription;
import jakarta.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes bodies that fit a schema of the OpenAPI description, so that they get past the binding, and in each of which one list or text is huge.
 *
 * @param known real values, by the name of their field
 */
record OversizedJson(Map<String, String> known) {
    /** More than any list but that of serials may have. */
    private static final int ELEMENTS = 12_000;

    /** More than a column of the type TEXT takes. */
    private static final int CHARACTERS = 70_000;

    private static final int BODY_CHARACTERS_MAX = 900_000;

    /** The bodies by the path of their huge field. */
    Map<String, String> of(JsonObject schema) {
        return oversized("", schema);
    }

    private Map<String, String> oversized(String name, JsonObject reference) {
        JsonObject schema = ApiDescription.BUILT.resolve(reference);
        Map<String, String> values = new LinkedHashMap<>();
        switch (schema.getString("type", "string")) {
            case "string" -> values.put(name, quoted("x".repeat(CHARACTERS)));
            case "array" -> {
                JsonObject items = ApiDescription.object(schema, "items");
                values.put(name + "[*]", hugeList(usual("", items)));
                oversized(name, items).forEach((path, value) -> values.put(path + "[0]", "[" + value + "]"));
            }
            case "object" -> values.putAll(oversizedObjects(name, schema));
            default -> {}
        }
        return values;
    }

    /** Its elements differ in their unknown texts. */
    private static String hugeList(String element) {
        int count = Math.min(ELEMENTS, BODY_CHARACTERS_MAX / (2 * element.length()));
        return IntStream.range(0, count)
                .mapToObj(number -> element.replace(quoted("x"), quoted("x" + number)))
                .collect(Collectors.joining(",", "[", "]"));
    }

    private Map<String, String> oversizedObjects(String name, JsonObject schema) {
        Map<String, String> values = new LinkedHashMap<>();
        Map<String, JsonObject> properties = ApiDescription.objects(schema, "properties");
        properties.forEach((field, property) -> oversized(field, property)
                .forEach((path, value) -> values.put(name + "." + path, usualObject(schema, Map.of(field, value)))));
        if (properties.isEmpty()) {
            String value = usual(name, ApiDescription.object(schema, "additionalProperties"));
            values.put(name + "{*}", object(IntStream.range(0, ELEMENTS).mapToObj(key -> "k" + key), key -> value));
            values.put(name + "{key}", object(Stream.of("k".repeat(CHARACTERS)), key -> value));
        }
        return values;
    }

    private String usual(String name, JsonObject reference) {
        JsonObject schema = ApiDescription.BUILT.resolve(reference);
        List<String> choices = ApiDescription.texts(schema, "enum");
        return switch (schema.getString("type", "string")) {
            case "string" -> quoted(choices.isEmpty() ? known.getOrDefault(name, "x") : choices.getFirst());
            case "array" -> "[" + usual(name, ApiDescription.object(schema, "items")) + "]";
            case "object" -> usualObject(schema, Map.of());
            case "boolean" -> "false";
            default -> "1";
        };
    }

    /** With the required fields, those that have a known value, and the given ones. */
    private String usualObject(JsonObject schema, Map<String, String> given) {
        Map<String, JsonObject> properties = ApiDescription.objects(schema, "properties");
        List<String> required = ApiDescription.required(schema);
        return object(
                properties.keySet().stream()
                        .filter(field ->
                                given.containsKey(field) || required.contains(field) || known.containsKey(field)),
                field -> given.containsKey(field)
                        ? given.get(field)
                        : usual(field, ApiDescription.object(ApiDescription.object(schema, "properties"), field)));
    }

    private static String object(Stream<String> fields, Function<String, String> value) {
        return fields.map(field -> quoted(field) + ":" + value.apply(field)).collect(Collectors.joining(",", "{", "}"));
    }

    private static String quoted(String text) {
        return '"' + text + '"';
    }
}
