package com.jitrace.app.web.rest;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import java.util.Optional;

/** JSON-B as the REST interface uses it: an empty {@link Optional} is left out, and fields are written in alphabetical order. */
final class JsonBinding {
    static final Jsonb JSONB = JsonbBuilder.create(new JsonbConfig().withNullValues(false));

    private JsonBinding() {}
}
