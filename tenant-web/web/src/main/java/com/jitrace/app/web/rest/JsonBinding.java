package com.jitrace.app.web.rest;

import com.jitrace.app.organisation.credential.SecretText;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.adapter.JsonbAdapter;
import java.util.Optional;

/** JSON-B as the REST interface uses it: an empty {@link Optional} is left out, and fields are written in alphabetical order. */
final class JsonBinding {
    static final Jsonb JSONB =
            JsonbBuilder.create(new JsonbConfig().withNullValues(false).withAdapters(new SecretAdapter()));

    /** Only an answer shows a secret's value. */
    public static final class SecretAdapter implements JsonbAdapter<SecretText, String> {
        @Override
        public String adaptToJson(SecretText secret) {
            return secret.reveal();
        }

        @Override
        public SecretText adaptFromJson(String text) {
            return new SecretText(text);
        }
    }

    private JsonBinding() {}
}
