package com.jitrace.pack.connectors;

import com.jitrace.spi.connector.ConnectorFault;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import jakarta.json.stream.JsonParser;
import java.io.StringReader;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;

/** A value in another system's JSON. What is missing reads as empty, unless it is asked for as required. */
record ExternalJsonValue(JsonValue value) {
    private static final JsonProvider JSON = JsonProvider.provider();
    private static final int VALUES_MAX = 500_000;
    private static final int DEPTH_MAX = 64;

    static ExternalJsonValue parse(String text) {
        try (JsonReader reader = JSON.createReader(new StringReader(text))) {
            if (isWithinLimits(text)) {
                return new ExternalJsonValue(reader.readValue());
            }
        } catch (RuntimeException e) {
            // the parser reports an overlong number or an early end with plain runtime exceptions
            throw new ConnectorFault("fault.no-json");
        }
        throw new ConnectorFault("fault.large-json", String.valueOf(VALUES_MAX), String.valueOf(DEPTH_MAX));
    }

    /** Counts before a tree is built, which takes many times the memory of the text. */
    private static boolean isWithinLimits(String text) {
        int values = 0;
        int depth = 0;
        try (JsonParser parser = JSON.createParser(new StringReader(text))) {
            do {
                switch (parser.next()) {
                    case START_OBJECT, START_ARRAY -> {
                        values++;
                        depth++;
                    }
                    case END_OBJECT, END_ARRAY -> depth--;
                    case KEY_NAME -> {}
                    default -> values++;
                }
            } while (depth > 0 && depth <= DEPTH_MAX && values <= VALUES_MAX);
        }
        return depth == 0 && values <= VALUES_MAX;
    }

    /** Writes maps, lists, texts, numbers and truth values. */
    static String write(Map<String, ?> object) {
        return JSON.createObjectBuilder(object).build().toString();
    }

    ExternalJsonValue at(String field) {
        return new ExternalJsonValue(
                value instanceof JsonObject object ? object.getOrDefault(field, JsonValue.NULL) : JsonValue.NULL);
    }

    ExternalJsonValue at(int index) {
        return new ExternalJsonValue(
                value instanceof JsonArray array && index < array.size() ? array.get(index) : JsonValue.NULL);
    }

    ExternalJsonValue required(String field) {
        if (!has(field)) {
            throw new ConnectorFault("fault.missing", field);
        }
        return at(field);
    }

    boolean has(String field) {
        return !at(field).value.equals(JsonValue.NULL);
    }

    List<ExternalJsonValue> list() {
        if (!(value instanceof JsonArray array)) {
            throw new ConnectorFault("fault.no-json");
        }
        return array.stream().map(ExternalJsonValue::new).toList();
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
