package com.jitrace.app.web.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.ByteArrayInputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The answer to a request. */
public record Reply(HttpResponse<byte[]> http) {
    public int status() {
        return http.statusCode();
    }

    /** Fails with the request and the answer's text if it has another status. */
    public Reply expect(int status) {
        assertThat(status()).as(() -> http.request() + ": " + text()).isEqualTo(status);
        return this;
    }

    /** All lines of this header, joined by commas; "" without one. */
    public String header(String name) {
        return String.join(", ", http.headers().allValues(name));
    }

    public byte[] bytes() {
        return http.body();
    }

    public String text() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    public JsonObject object() {
        return JsonFactory.read(text());
    }

    /** The objects of an answer that is a list. */
    public List<JsonObject> rows() {
        try (JsonReader reader = JsonFactory.reader(new ByteArrayInputStream(bytes()))) {
            return reader.readArray().getValuesAs(JsonObject.class);
        }
    }

    /** The objects of the list in this field. */
    public List<JsonObject> rows(String field) {
        return rows(object(), field);
    }

    public static List<JsonObject> rows(JsonObject object, String field) {
        return object.getJsonArray(field).getValuesAs(JsonObject.class);
    }

    /** The code of a problem, which must have this status. */
    public String problem(int status) {
        assertThat(expect(status).header("Content-Type")).startsWith("application/problem+json");
        return object().getString("code");
    }

    /** The codes of the faults of a request that was refused with 422, each once. */
    public List<String> faults() {
        return errors().stream()
                .map(error -> error.getString("code"))
                .distinct()
                .toList();
    }

    /** Subject and code of each fault, like "7F3KQ/0-11 capture.not-released". */
    public List<String> faultsWithSubjects() {
        return errors().stream()
                .map(error -> error.getString("subject") + " " + error.getString("code"))
                .toList();
    }

    private List<JsonObject> errors() {
        problem(422);
        return rows("errors");
    }
}
