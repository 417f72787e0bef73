package com.jitrace.app.web.testing;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** An OpenAPI description, as far as ours uses the format. */
public record ApiDescription(JsonObject json) {
    /** The one that the build has made. */
    public static final ApiDescription BUILT = read("/com/jitrace/app/web/rest/openapi.json");

    public static final String JSON = "application/json";

    /** @param path with its parameters in braces, below /api/v1 */
    public record Operation(String verb, String path, JsonObject json) {
        public String call() {
            return verb + " " + path;
        }

        public List<String> roles() {
            return json.getJsonArray("x-roles").getValuesAs(JsonString::getString);
        }

        /** The schemas of its body by media type. */
        public Map<String, JsonObject> bodies() {
            return schemas(object(json, "requestBody"));
        }

        /** The schemas by status, and then by media type. */
        public Map<String, Map<String, JsonObject>> successes() {
            Map<String, Map<String, JsonObject>> all = new TreeMap<>();
            objects(json, "responses").forEach((status, answer) -> {
                if (status.startsWith("2") || status.startsWith("3")) {
                    all.put(status, schemas(answer));
                }
            });
            return all;
        }

        private static Map<String, JsonObject> schemas(JsonObject withContent) {
            Map<String, JsonObject> all = new LinkedHashMap<>();
            objects(withContent, "content").forEach((type, media) -> all.put(type, object(media, "schema")));
            return all;
        }
    }

    public static ApiDescription read(String resource) {
        try (JsonReader reader = JsonFactory.reader(
                Objects.requireNonNull(ApiDescription.class.getResourceAsStream(resource), resource))) {
            return new ApiDescription(reader.readObject());
        }
    }

    public List<Operation> operations() {
        List<Operation> all = new ArrayList<>();
        objects(json, "paths")
                .forEach((path, verbs) -> verbs.forEach((verb, operation) -> all.add(new Operation(
                        verb.toUpperCase(Locale.ROOT),
                        path.substring(TestSite.API.length()),
                        operation.asJsonObject()))));
        return all;
    }

    /** Follows a reference to a schema, a response or a parameter. */
    public JsonObject resolve(JsonObject part) {
        JsonObject found = part;
        if (part.containsKey("$ref")) {
            found = json;
            for (String name : part.getString("$ref").substring("#/".length()).split("/", -1)) {
                found = Objects.requireNonNull(found.getJsonObject(name), part::toString);
            }
        }
        return found;
    }

    public static List<String> required(JsonObject schema) {
        return texts(schema, "required");
    }

    public static List<String> texts(JsonObject of, String name) {
        return of.containsKey(name) ? of.getJsonArray(name).getValuesAs(JsonString::getString) : List.of();
    }

    /** Empty if it is missing or no object. */
    public static JsonObject object(JsonObject of, String name) {
        return of.get(name) instanceof JsonObject found ? found : JsonValue.EMPTY_JSON_OBJECT;
    }

    public static Map<String, JsonObject> objects(JsonObject of, String name) {
        Map<String, JsonObject> all = new LinkedHashMap<>();
        object(of, name).forEach((key, value) -> all.put(key, value.asJsonObject()));
        return all;
    }
}
