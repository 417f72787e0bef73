package com.jitrace.app.web.rest;

import jakarta.json.bind.annotation.JsonbProperty;
import java.lang.reflect.RecordComponent;

/** The names of a record's components in JSON. They differ where Java forbids the name, as with "for". */
public final class JsonFieldNames {
    private JsonFieldNames() {}

    public static String of(RecordComponent component) {
        JsonbProperty renamed = component.getAccessor().getAnnotation(JsonbProperty.class);
        return renamed == null ? component.getName() : renamed.value();
    }
}
