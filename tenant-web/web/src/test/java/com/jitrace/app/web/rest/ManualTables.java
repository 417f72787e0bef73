package com.jitrace.app.web.rest;

import com.jitrace.app.web.testing.ApiDescription;
import com.jitrace.app.web.testing.ApiDescription.Operation;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the tables of docs/integrate/rest-api.md from the description. Each follows a comment that names its tag, or "Bodies". */
final class ManualTables {
    private static final ApiDescription API = ApiDescription.BUILT;
    private static final Pattern TABLE = Pattern.compile("(<!-- generated: (.+) -->\\n)(?:\\|.*\\n)*");
    private static final Map<String, String> LETTERS = Map.of(
            "OPERATOR",
            "O",
            "BRAND_ADMIN",
            "A",
            "BRAND_USER",
            "U",
            "DISTRIBUTOR",
            "D",
            "SUPPLIER",
            "S",
            "CLERK",
            "C",
            "AUDITOR",
            "X");
    private static final List<String> GOODS = List.of("codes", "unit", "batch", "first", "last");
    private static final List<String> PLACE = List.of("region", "city");

    private ManualTables() {}

    static String regenerate(String page) {
        return TABLE.matcher(page)
                .replaceAll(table -> Matcher.quoteReplacement(
                        table.group(1) + (table.group(2).equals("Bodies") ? bodies() : calls(table.group(2)))));
    }

    private static Stream<Operation> sorted() {
        return API.operations().stream()
                .sorted(Comparator.comparing(Operation::path).thenComparing(Operation::verb));
    }

    private static String calls(String tag) {
        return sorted().filter(operation ->
                        ApiDescription.texts(operation.json(), "tags").contains(tag))
                .map(operation -> "| `%s` | %s | %s | %s |\n"
                        .formatted(
                                operation.call(),
                                roles(operation.roles()),
                                operation.roles().isEmpty()
                                        ? ""
                                        : operation.json().getString("x-scope"),
                                operation.json().getString("summary")))
                .collect(Collectors.joining("", "| call | roles | scope | use |\n|---|---|---|---|\n", ""));
    }

    private static String roles(List<String> roles) {
        if (roles.isEmpty()) {
            return "public";
        }
        return roles.size() == LETTERS.size()
                ? "all"
                : roles.stream().map(LETTERS::get).collect(Collectors.joining(" "));
    }

    private static String bodies() {
        return sorted().flatMap(operation -> Stream.ofNullable(
                                operation.bodies().get(ApiDescription.JSON))
                        .map(API::resolve)
                        .filter(schema -> schema.containsKey("properties"))
                        .map(schema -> "| `%s` | %s |\n".formatted(operation.path(), fields(schema))))
                .collect(Collectors.joining("", "| POST | fields |\n|---|---|\n", ""));
    }

    private static String fields(JsonObject schema) {
        Map<String, JsonObject> properties = ApiDescription.objects(schema, "properties");
        List<String> required = ApiDescription.required(schema);
        List<String> words = new ArrayList<>();
        boolean goods =
                properties.keySet().containsAll(GOODS) && properties.keySet().removeAll(GOODS);
        boolean place = properties.keySet().containsAll(PLACE)
                && !required.contains("region")
                && properties.keySet().removeAll(PLACE);
        if (goods) {
            words.add("*goods*");
        }
        properties.forEach((name, field) ->
                words.add("`" + name + (required.contains(name) ? "`" : "?`") + form(API.resolve(field))));
        if (place) {
            words.add("*place*");
        }
        return String.join(", ", words);
    }

    private static String form(JsonObject schema) {
        if (schema.containsKey("enum")) {
            return " (" + String.join(", ", ApiDescription.texts(schema, "enum")) + ")";
        }
        if (schema.containsKey("properties")) {
            return " {" + fields(schema) + "}";
        }
        return schema.containsKey("items")
                ? " [" + form(API.resolve(schema.getJsonObject("items"))).strip() + "]"
                : "";
    }
}
