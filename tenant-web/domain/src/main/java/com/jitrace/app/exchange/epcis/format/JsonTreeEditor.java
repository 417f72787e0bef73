package com.jitrace.app.exchange.epcis.format;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;

/** Copies and changes JSON with a provider that is looked up once. */
final class JsonTreeEditor {
    static final JsonProvider PROVIDER = JsonProvider.provider();

    private JsonTreeEditor() {}

    /** With Digital Links in place of EPC URNs, in the standard fields. */
    static JsonValue withLinks(JsonValue value) {
        return switch (value) {
            case JsonString text ->
                text.getString().startsWith("urn:epc:") ? PROVIDER.createValue(Epc.canonical(text.getString())) : text;
            case JsonArray list ->
                JsonFactory.array(list.stream().map(JsonTreeEditor::withLinks).toList())
                        .build();
            case JsonObject object -> {
                JsonObjectBuilder copy = JsonFactory.object();
                object.forEach((key, inner) ->
                        copy.add(key, key.contains(":") || key.equals("eventID") ? inner : withLinks(inner)));
                yield copy.build();
            }
            default -> value;
        };
    }
}
