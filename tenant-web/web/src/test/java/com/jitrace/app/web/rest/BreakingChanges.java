package com.jitrace.app.web.rest;

import com.jitrace.app.web.testing.ApiDescription;
import com.jitrace.app.web.testing.ApiDescription.Operation;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds what would break a program that was written against an older description. It is our own because openapi-diff misses about half of the
 * breaks in OpenAPI 3.1, and a removed optional field in any version.
 */
final class BreakingChanges {
    private final ApiDescription before;
    private final ApiDescription now;
    private final List<String> found = new ArrayList<>();

    private BreakingChanges(ApiDescription before, ApiDescription now) {
        this.before = before;
        this.now = now;
    }

    static List<String> between(ApiDescription before, ApiDescription now) {
        BreakingChanges changes = new BreakingChanges(before, now);
        Map<String, Operation> today =
                now.operations().stream().collect(Collectors.toMap(Operation::call, Function.identity()));
        changes.each(
                before.operations().stream().collect(Collectors.toMap(Operation::call, Function.identity())),
                today,
                "",
                changes::operation);
        return changes.found;
    }

    private interface Comparison<T> {
        void compare(T old, T today, String where);
    }

    private <T> void each(Map<String, T> old, Map<String, T> today, String where, Comparison<T> comparison) {
        old.forEach((name, one) -> {
            T same = today.get(name);
            if (same == null) {
                found.add(where + name + " is gone");
            } else {
                comparison.compare(one, same, where + name);
            }
        });
    }

    private void operation(Operation old, Operation today, String call) {
        for (String fixed : List.of("operationId", "x-scope")) {
            demand(old.json().getString(fixed).equals(today.json().getString(fixed)), call + " has another " + fixed);
        }
        demand(
                today.roles().isEmpty()
                        || (!old.roles().isEmpty() && today.roles().containsAll(old.roles())),
                call + " allows fewer callers");
        demand(
                today.json().getInt("x-body-bytes-max", 0) >= old.json().getInt("x-body-bytes-max", 0),
                call + " takes smaller bodies");
        demand(today.bodies().isEmpty() || !old.bodies().isEmpty(), call + " demands a body");
        each(
                parameters(before, old),
                parameters(now, today),
                call + " ?",
                (was, is, where) -> schema(was.getJsonObject("schema"), is.getJsonObject("schema"), where, true));
        each(old.bodies(), today.bodies(), call + " body ", (was, is, where) -> schema(was, is, where, true));
        each(
                old.successes(),
                today.successes(),
                call + " answer ",
                (oldTypes, types, status) ->
                        each(oldTypes, types, status + " ", (was, is, where) -> schema(was, is, where, false)));
    }

    private static Map<String, JsonObject> parameters(ApiDescription api, Operation operation) {
        return operation.json().getOrDefault("parameters", JsonValue.EMPTY_JSON_ARRAY).asJsonArray().stream()
                .map(parameter -> api.resolve(parameter.asJsonObject()))
                .collect(Collectors.toMap(parameter -> parameter.getString("name"), Function.identity()));
    }

    /** A request may become more lenient, an answer richer. New values of an enum in an answer are no break: clients must expect them. */
    private void schema(JsonObject oldReference, JsonObject reference, String where, boolean request) {
        JsonObject old = before.resolve(oldReference);
        JsonObject today = now.resolve(reference);
        demand(Objects.equals(old.get("type"), today.get("type")), where + " has another type");
        List<String> wasRequired = ApiDescription.required(old);
        List<String> required = ApiDescription.required(today);
        if (request) {
            demand(wasRequired.containsAll(required), where + " requires more fields");
            demand(
                    !today.containsKey("enum")
                            || (old.containsKey("enum")
                                    && today.getJsonArray("enum").containsAll(old.getJsonArray("enum"))),
                    where + " takes fewer values");
        } else {
            demand(required.containsAll(wasRequired), where + " may lack a field that it always had");
        }
        each(
                ApiDescription.objects(old, "properties"),
                ApiDescription.objects(today, "properties"),
                where + " .",
                (was, is, field) -> schema(was, is, field, request));
        for (String inner : List.of("items", "additionalProperties")) {
            if (old.get(inner) instanceof JsonObject was) {
                schema(was, ApiDescription.object(today, inner), where + "[]", request);
            }
        }
    }

    private void demand(boolean holds, String otherwise) {
        if (!holds) {
            found.add(otherwise);
        }
    }
}
