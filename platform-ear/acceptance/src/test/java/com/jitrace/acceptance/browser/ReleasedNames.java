package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.Release.rows;
import static com.jitrace.acceptance.browser.Release.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.EmbeddedDatabase;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.RunningDatabase;
import com.jitrace.launcher.home.DataFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The things that release a257c130 stored under the names of other things: opened items, refill alerts, a chat and a hidden code's design. */
record ReleasedNames(JsonObject owners) {
    /** Of the product with own fields, without those that are not shown. Its salt follows from the brand's key in the data. */
    private static final String PUBLIC_SHEET_HASH = "4bafcfbd6bc100f3786c539f18588ef4350ff5dcb010bd7165fd23081034ac5d";

    /** Changes the recorded answers, also those about the owners' items, as the changelog's upgrade steps say. */
    void renameIn(JsonObject contents) {
        List<String> opened = rows(owners, "openedBottles").stream()
                .map(bottle -> text(bottle, "item"))
                .toList();
        Stream.concat(rows(contents, "items").stream(), rows(owners, "items").stream())
                .filter(item -> opened.contains(text(item, "path")))
                .forEach(item -> item.addProperty("state", "OPENED"));
        JsonObject lists = contents.getAsJsonObject("lists");
        refillAlerts().stream()
                .map(id -> "brand-admin alerts/" + id)
                .filter(lists::has)
                .forEach(alert -> lists.getAsJsonObject(alert).addProperty("kind", "REFILL"));
        nameProductsByGtin(lists.getAsJsonObject("brand-admin rules"));
        lists.entrySet().stream()
                .filter(list -> list.getKey().matches("\\S+ products(/\\w+)?"))
                .flatMap(list -> list.getValue().isJsonArray()
                        ? list.getValue().getAsJsonArray().asList().stream()
                        : Stream.of(list.getValue()))
                .map(JsonElement::getAsJsonObject)
                .filter(product ->
                        text(product, "id").equals(text(owners.getAsJsonObject("fieldsNotShown"), "product")))
                .forEach(product -> product.addProperty("sheetHash", PUBLIC_SHEET_HASH));
    }

    /** The upgrade publishes a fifth version, whose commitment has a random salt. */
    private static void nameProductsByGtin(JsonObject rules) {
        rows(rules, "rules")
                .forEach(rule -> rule.addProperty(
                        "sentence",
                        text(rule, "sentence")
                                .replaceFirst(
                                        "product’s (GTIN|name) is .*? and",
                                        "product is Crémant du Moulin Rosé (09506000134611) and")));
        JsonObject fifth = new JsonObject();
        fifth.addProperty("version", 5);
        fifth.addProperty("state", "APPLIED");
        rules.getAsJsonArray("versions").asList().addFirst(fifth);
    }

    private List<String> refillAlerts() {
        return rows(owners, "openedBottles").stream()
                .filter(bottle -> bottle.has("alert"))
                .map(bottle -> text(bottle.getAsJsonObject("alert"), "id"))
                .toList();
    }

    void refillAlertsHaveTheirKindAlsoInEvents(Caller brand) {
        List<JsonObject> events =
                rows(brand.json("/api/v1/events?type=alert.raised").getAsJsonObject(), "events").stream()
                        .map(event -> event.getAsJsonObject("data"))
                        .toList();
        assertThat(refillAlerts()).isNotEmpty().allSatisfy(id -> {
            assertThat(text(brand.json("/api/v1/alerts/" + id).getAsJsonObject(), "kind"))
                    .isEqualTo("REFILL");
            assertThat(events)
                    .filteredOn(event -> text(event, "alert").equals(id))
                    .map(event -> text(event, "kind"))
                    .containsOnly("REFILL");
        });
        assertThat(events).map(event -> text(event, "kind")).contains("CHECKS_AFTER_SALE");
    }

    void theChatAndTheDesignAreListed(Caller brand) {
        assertThat(text(listed(brand, "webhooks", "chatWebhook"), "source")).isEqualTo("NOTIFICATIONS");
        assertThat(text(listed(brand, "label-designs", "capDesign"), "symbol")).isEqualTo("QR_HIDDEN");
    }

    private JsonObject listed(Caller brand, String list, String member) {
        return brand.json("/api/v1/" + list).getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(row -> text(row, "id").equals(id(member)))
                .findFirst()
                .orElseThrow();
    }

    private String id(String member) {
        return text(owners.getAsJsonObject(member), "id");
    }

    /** Reads the stopped data, because no answer shows a print order's design or the argument of a daily mail. */
    void theRowsHaveTheNewNames(Path home) throws IOException, SQLException {
        Consumer<String> log = System.out::println;
        try (DataFolder folder = DataFolder.open(home, log);
                RunningDatabase database = EmbeddedDatabase.start(folder);
                Connection connection = DatabaseAdminAccess.to(database).connect()) {
            assertThat(stored(connection, "source", "webhook", "id", id("chatWebhook")))
                    .containsExactly("NOTIFICATIONS");
            String printOrder = text(owners.getAsJsonObject("capDesign"), "printOrder");
            assertThat(stored(connection, "design", "print_order", "id", printOrder))
                    .isEqualTo(stored(connection, "design", "label_design", "id", id("capDesign")))
                    .singleElement()
                    .asString()
                    .contains("\"symbol\":\"QR_HIDDEN\"")
                    .doesNotContain("QR_SHORT", "hiddenSymbol");
            String link = "/console/case.xhtml?id=" + refillAlerts().getFirst();
            assertThat(stored(connection, "argument", "notice", "link", link))
                    .isNotEmpty()
                    .allMatch(argument -> argument.startsWith("REFILL "));
        }
    }

    /** Looks into the databases of all organisations. */
    private static List<String> stored(Connection connection, String column, String table, String key, String value)
            throws SQLException {
        List<String> schemas = JdbcStatements.texts(
                connection, "SELECT table_schema FROM information_schema.tables WHERE table_name = '" + table + "'");
        return JdbcStatements.texts(
                connection,
                schemas.stream()
                        .map(schema ->
                                "SELECT %s FROM %s.%s WHERE %s = '%s'".formatted(column, schema, table, key, value))
                        .collect(Collectors.joining(" UNION ALL ")));
    }
}
