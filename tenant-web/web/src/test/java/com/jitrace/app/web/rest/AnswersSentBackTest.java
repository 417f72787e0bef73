package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.web.security.operation.RestOperation;
import com.jitrace.app.web.testing.ApiDescription;
import com.jitrace.app.web.testing.WebBeans;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.ws.rs.WebApplicationException;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** A program may read a resource, change a field and send the whole answer back. */
class AnswersSentBackTest {
    private static final ApiDescription API = ApiDescription.BUILT;
    private static final int DEPTH_MAX = 6;

    @TestFactory
    List<DynamicTest> theFieldsOfAnAnswerAreNotUnknownToItsRequest() {
        List<DynamicTest> tests = API.operations().stream()
                .flatMap(change -> answerFor(change)
                        .map(answer -> DynamicTest.dynamicTest(
                                change.call(),
                                () -> check(change, sample(answer, 0).asJsonObject())))
                        .stream())
                .toList();
        assertThat(tests)
                .map(DynamicTest::getDisplayName)
                .contains("POST /products", "POST /sites", "POST /webhooks/{id}");
        return tests;
    }

    /** What is read at the address of a change, or in its list, if that has each field of the request but its secrets. */
    private static Optional<JsonObject> answerFor(ApiDescription.Operation change) {
        Set<String> asked = Stream.ofNullable(change.bodies().get(ApiDescription.JSON))
                .flatMap(body -> fields(body).keySet().stream())
                .filter(field -> !field.endsWith("Secret"))
                .collect(Collectors.toSet());
        return Stream.of(change.path(), change.path().replaceFirst("/\\{\\w+}$", ""))
                .flatMap(path ->
                        API.operations().stream().filter(read -> read.call().equals("GET " + path)))
                .limit(1)
                .flatMap(read -> Stream.ofNullable(
                        read.successes().getOrDefault("200", Map.of()).get(ApiDescription.JSON)))
                .map(schema -> schema.get("items") instanceof JsonObject row ? row : schema)
                .filter(schema -> !asked.isEmpty() && fields(schema).keySet().containsAll(asked))
                .findFirst();
    }

    private static Map<String, JsonObject> fields(JsonObject schema) {
        return ApiDescription.objects(API.resolve(schema), "properties");
    }

    private static JsonValue sample(JsonObject reference, int depth) {
        JsonObject schema = API.resolve(reference);
        if (schema.containsKey("enum")) {
            return schema.getJsonArray("enum").getFirst();
        }
        return switch (schema.getString("type", "string")) {
            case "integer", "number" -> Json.createValue(1);
            case "boolean" -> JsonValue.TRUE;
            case "array" ->
                JsonFactory.array()
                        .add(sample(schema.getJsonObject("items"), depth + 1))
                        .build();
            case "object" -> {
                JsonObjectBuilder object = JsonFactory.object();
                if (depth < DEPTH_MAX) {
                    fields(schema).forEach((name, field) -> object.add(name, sample(field, depth + 1)));
                }
                yield object.build();
            }
            default -> Json.createValue("text");
        };
    }

    private static void check(ApiDescription.Operation change, JsonObject answer) {
        Class<?> request = WebBeans.resourcesAndProviders().stream()
                .flatMap(RestOperation::of)
                .filter(operation -> (operation.verb() + " " + operation.template())
                        .equals(change.verb() + " " + RestOperation.ROOT + change.path()))
                .flatMap(operation -> Stream.of(operation.method().getParameters()))
                .map(Parameter::getType)
                .filter(Class::isRecord)
                .findFirst()
                .orElseThrow();
        assertThat(refusal(answer, request)).isEmpty();
        assertThat(refusal(Json.createObjectBuilder(answer).add("dryRun", true).build(), request))
                .contains("FIELD_UNKNOWN");
    }

    private static String refusal(JsonObject body, Class<?> request) {
        try {
            new RequestBodyValidator(body, request, "").refuseFaults(Set.of());
            return "";
        } catch (WebApplicationException refused) {
            return String.valueOf(refused.getResponse().getEntity());
        }
    }
}
