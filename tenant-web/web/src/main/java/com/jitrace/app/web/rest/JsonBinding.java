package com.jitrace.app.web.rest;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.annotation.JsonbProperty;
import java.lang.reflect.RecordComponent;
import java.util.Optional;

/** JSON-B as the REST interface uses it: an empty {@link Optional} is left out, and fields are written in alphabetical order. */
public final class JsonBinding {
    static final Jsonb JSONB = JsonbBuilder.create(new JsonbConfig().withNullValues(false));

    private JsonBinding() {}

    /** The component's name in JSON, which differs where Java forbids it, as with "for". */
    public static String fieldName(RecordComponent component) {
        JsonbProperty renamed = component.getAccessor().getAnnotation(JsonbProperty.class);
        return renamed == null ? component.getName() : renamed.value();
    }
}
