package com.jitrace.app.json;

import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonBuilderFactory;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonReader;
import jakarta.json.JsonReaderFactory;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import java.io.InputStream;
import java.io.StringReader;
import java.util.Collection;
import java.util.Map;

/**
 * Creates and reads JSON with factories that are looked up once. The methods of {@link Json} search the class path at each call, and a verdict needs
 * about fifty.
 */
public final class JsonFactory {
    private static final JsonBuilderFactory BUILDERS = Json.createBuilderFactory(Map.of());
    private static final JsonReaderFactory READERS = Json.createReaderFactory(Map.of());
    private static final JsonParserFactory PARSERS = Json.createParserFactory(Map.of());

    private JsonFactory() {}

    public static JsonObjectBuilder object() {
        return BUILDERS.createObjectBuilder();
    }

    public static JsonArrayBuilder array() {
        return BUILDERS.createArrayBuilder();
    }

    public static JsonArrayBuilder array(Collection<?> values) {
        return BUILDERS.createArrayBuilder(values);
    }

    /** Throws {@link jakarta.json.JsonException} for what is no JSON object. Text from outside passes {@link JsonInput} first. */
    public static JsonObject read(String json) {
        try (JsonReader reader = READERS.createReader(new StringReader(json))) {
            return reader.readObject();
        }
    }

    /** A reader of UTF-8, closed by the caller. */
    public static JsonReader reader(InputStream json) {
        return READERS.createReader(json);
    }

    static JsonParser parser(InputStream json) {
        return PARSERS.createParser(json);
    }
}
