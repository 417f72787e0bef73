package com.jitrace.app.web.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.testing.ApiDescription.Operation;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Holds each answer that a test gets against the OpenAPI description, since a method that returns a Response can declare what it likes. */
public final class DescribedAnswers {
    private static final ApiDescription API = ApiDescription.BUILT;
    private static final List<Operation> OPERATIONS = API.operations();

    private DescribedAnswers() {}

    static void check(Reply reply) {
        String path = reply.http().uri().getPath();
        OPERATIONS.stream()
                .filter(operation ->
                        operation.verb().equals(reply.http().request().method())
                                && path.matches(TestSite.API + operation.path().replaceAll("\\{\\w+}", "[^/]+")))
                .max(Comparator.comparing(
                        operation -> operation.path().replaceAll("\\{\\w+}", "").length()))
                .ifPresent(operation -> assertThat(faultsOfReply(operation, reply))
                        .as("the answer %d to %s against its description", reply.status(), operation.call())
                        .isEmpty());
    }

    private static List<String> faultsOfReply(Operation operation, Reply reply) {
        JsonObject declared =
                ApiDescription.object(operation.json(), "responses").getJsonObject(String.valueOf(reply.status()));
        if (declared == null) {
            return List.of("its status is not declared");
        }
        String type =
                reply.http().headers().firstValue("Content-Type").orElse("").split(";", -1)[0];
        JsonObject content = ApiDescription.object(API.resolve(declared), "content");
        if (content.containsKey("*/*") || reply.bytes().length == 0) {
            return List.of();
        }
        if (!content.containsKey(type)) {
            return List.of(type + " is not declared");
        }
        List<String> faults = new ArrayList<>();
        if (type.equals(ApiDescription.JSON) || type.equals(Problem.MEDIA_TYPE)) {
            try (JsonReader reader = JsonFactory.reader(new ByteArrayInputStream(reply.bytes()))) {
                compare(reader.readValue(), content.getJsonObject(type).getJsonObject("schema"), "answer", faults);
            }
        }
        return faults;
    }

    /** Where a value differs from a schema of the description. */
    public static List<String> faults(JsonValue value, JsonObject schema) {
        List<String> faults = new ArrayList<>();
        compare(value, schema, "body", faults);
        return faults;
    }

    private static void compare(JsonValue value, JsonObject reference, String where, List<String> faults) {
        JsonObject schema = API.resolve(reference);
        String type = schema.getString("type", typeOf(value));
        if (!type.equals(typeOf(value)) && !(type.equals("number") && value instanceof JsonNumber)) {
            faults.add(where + " is " + value + " and no " + type);
        } else if (schema.containsKey("enum") && !schema.getJsonArray("enum").contains(value)) {
            faults.add(where + " has the undeclared value " + value);
        } else if (value instanceof JsonArray rows) {
            rows.forEach(row -> compare(row, ApiDescription.object(schema, "items"), where + "[]", faults));
        } else if (value instanceof JsonObject fields) {
            Map<String, JsonObject> properties = ApiDescription.objects(schema, "properties");
            ApiDescription.required(schema).stream()
                    .filter(name -> !fields.containsKey(name))
                    .forEach(name -> faults.add(where + "." + name + " is missing"));
            fields.forEach((name, field) -> {
                if (!properties.isEmpty() && !properties.containsKey(name)) {
                    faults.add(where + "." + name + " is not declared");
                }
                compare(
                        field,
                        properties.getOrDefault(name, ApiDescription.object(schema, "additionalProperties")),
                        where + "." + name,
                        faults);
            });
        }
    }

    private static String typeOf(JsonValue value) {
        return switch (value.getValueType()) {
            case TRUE, FALSE -> "boolean";
            case NUMBER -> ((JsonNumber) value).isIntegral() ? "integer" : "number";
            case ARRAY, OBJECT, STRING, NULL -> value.getValueType().name().toLowerCase(Locale.ROOT);
        };
    }
}
