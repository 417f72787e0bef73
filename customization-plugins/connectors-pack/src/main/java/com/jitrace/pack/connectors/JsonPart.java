package com.jitrace.pack.connectors;

import com.jitrace.spi.connector.ConnectorFault;
import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;

/** A value in another system's JSON. What is missing reads as empty, unless it is asked for as required. */
record JsonPart(JsonValue value) {
    private static final JsonProvider JSON = JsonProvider.provider();

    static JsonPart parse(String text) {
        try (JsonReader reader = JSON.createReader(new StringReader(text))) {
            return new JsonPart(reader.readValue());
        } catch (JsonException e) {
            throw new ConnectorFault("fault.no-json");
        }
    }

    /** Writes maps, lists, texts, numbers and truth values. */
    static String write(Map<String, ?> object) {
        return JSON.createObjectBuilder(object).build().toString();
    }

    JsonPart at(String field) {
        return new JsonPart(
                value instanceof JsonObject object ? object.getOrDefault(field, JsonValue.NULL) : JsonValue.NULL);
    }

    JsonPart at(int index) {
        return new JsonPart(
                value instanceof JsonArray array && index < array.size() ? array.get(index) : JsonValue.NULL);
    }

    JsonPart required(String field) {
        if (!has(field)) {
            throw new ConnectorFault("fault.missing", field);
        }
        return at(field);
    }

    boolean has(String field) {
        return !at(field).value.equals(JsonValue.NULL);
    }

    List<JsonPart> list() {
        if (!(value instanceof JsonArray array)) {
            throw new ConnectorFault("fault.no-json");
        }
        return array.stream().map(JsonPart::new).toList();
    }

    String text() {
        return switch (value) {
            case JsonString text -> text.getString().strip();
            case JsonNumber number -> number.toString();
            default -> "";
        };
    }

    String text(String field) {
        return at(field).text();
    }

    int whole(String field) {
        if (!(at(field).value instanceof JsonNumber number)) {
            throw new ConnectorFault("fault.missing", field);
        }
        return (int) Math.ceil(number.doubleValue());
    }

    boolean isTrue(String field) {
        return at(field).value.equals(JsonValue.TRUE);
    }

    /** {@link Instant#EPOCH} if it is missing. */
    Instant time(String field) {
        try {
            return has(field) ? Instant.parse(text(field)) : Instant.EPOCH;
        } catch (DateTimeParseException e) {
            throw new ConnectorFault("fault.missing", field);
        }
    }
}
