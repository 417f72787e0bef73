package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.DeadlinePoller;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Orders codes for the demo's brand and brings them to its distributor, through the REST API. */
final class IssuedCodes {
    /** Most items that one entry can name. */
    private static final int ENTRY_ITEMS_MAX = 100_000;

    private static final int UNPROCESSABLE = 422;
    private static final long A_DAY_MILLIS = 86_400_000;
    private static final Duration SHOWN_WITHIN = Duration.ofSeconds(60);
    private static final String BRAND = "Domaine du Moulin";
    static final String HERE = ",\"region\":\"DE-HH\",\"city\":\"Hamburg\"}";
    private static final int BATCH_CODES_MAX = 500_000;

    private final String url;
    private final Client brand;
    private final Client distributor;
    private final JsonObject product;

    IssuedCodes(String url) {
        this.url = url;
        this.brand = Client.of(url, "brand-admin");
        this.distributor = Client.of(url, "distributor");
        this.product = brand.get("/api/v1/products").asJsonArray().getJsonObject(0);
    }

    String gtin() {
        return product.getString("gtin");
    }

    /** Grants the codes for the orders. */
    void licence(long codes) {
        Client operator = Client.of(url, "operator");
        String id = operator.get("/api/v1/organisations").asJsonArray().getValuesAs(JsonObject.class).stream()
                .filter(o -> o.getString("name").equals(BRAND))
                .findFirst()
                .orElseThrow()
                .getString("id");
        String proposal = operator.post(
                        "/api/v1/organisations/" + id + "/licences",
                        "{\"codes\":" + codes + ",\"until\":" + (System.currentTimeMillis() + A_DAY_MILLIS) + "}")
                .getString("proposal");
        operator.awaitFinal(Client.of(url, "operator-2").post("/api/v1/proposals/" + proposal + "/approvals", "{}"));
    }

    /** Brings so many items of one product to the distributor; returns their codes. */
    List<String> inStock(int items) throws IOException {
        return inStock(items, ranges -> {});
    }

    /** @param beforeShipping gets the beginnings of requests about the released items */
    List<String> inStock(int items, Consumer<List<String>> beforeShipping) throws IOException {
        licence(items);
        List<String> codes = new ArrayList<>();
        while (codes.size() < items) {
            int count = Math.min(BATCH_CODES_MAX, items - codes.size());
            List<String> batch = order(List.of(product.getString("id")), count);
            deliver(batch, count, beforeShipping);
            Path list = brand.export(batch.getFirst(), "{\"format\":\"csv\"}");
            try (Stream<String> lines = Files.lines(list)) {
                lines.skip(1).forEach(line -> codes.add(line.split(",", -1)[2]));
            }
            Files.delete(list);
        }
        return codes;
    }

    /** Returns a final batch of each product. */
    List<String> order(List<String> products, int codes) {
        List<JsonObject> orders = products.stream()
                .map(id ->
                        acceptedSoon(brand, "/api/v1/batches", "{\"product\":\"" + id + "\",\"count\":" + codes + "}"))
                .toList();
        for (JsonObject order : orders) {
            assertThat(brand.job(order.getString("job")).getString("state")).isEqualTo("DONE");
            JsonObject batch = (JsonObject) brand.get("/api/v1/batches/" + order.getString("batch"));
            assertThat(brand.outcome(String.valueOf(batch.get("submission"))).getString("state"))
                    .isEqualTo("FINAL");
        }
        return orders.stream().map(order -> order.getString("batch")).toList();
    }

    /** Releases, ships and receives the first items of each batch. */
    void deliver(List<String> batches, int items) {
        deliver(batches, items, ranges -> {});
    }

    private void deliver(List<String> batches, int items, Consumer<List<String>> beforeShipping) {
        String partner = Client.row(brand.get("/api/v1/partners"), "name", DemoSite.DISTRIBUTOR)
                .getString("party");
        recordAll(brand, "releases", ranges(batches, items), ",\"region\":\"FR-GES\"}");
        beforeShipping.accept(ranges(batches, items));
        recordAll(brand, "shipments", ranges(batches, items), ",\"to\":\"" + partner + "\"}");
        recordAll(distributor, "receipts", ranges(batches, items), HERE);
    }

    /** Sends a body with each beginning, and waits until the last is final. */
    static void recordAll(Client client, String resource, List<String> beginnings, String end) {
        client.awaitFinal(beginnings.stream()
                .map(beginning -> acceptedSoon(client, "/api/v1/" + resource, beginning + end))
                .toList()
                .getLast());
    }

    /** The beginnings of bodies that name the first items of each batch. */
    static List<String> ranges(List<String> batches, int items) {
        return batches.stream()
                .flatMap(ref -> IntStream.iterate(0, first -> first < items, first -> first + ENTRY_ITEMS_MAX)
                        .mapToObj(first -> "{\"batch\":\"" + ref + "\",\"first\":" + first + ",\"last\":"
                                + (Math.min(items, first + ENTRY_ITEMS_MAX) - 1)))
                .toList();
    }

    /** In a released version, a read model may follow a moment after another organisation's entry is final. */
    private static JsonObject acceptedSoon(Client client, String path, String body) {
        List<HttpResponse<String>> answers = new ArrayList<>();
        DeadlinePoller.await(SHOWN_WITHIN, () -> {
            answers.add(client.tell(path, body));
            return answers.getLast().statusCode() != UNPROCESSABLE;
        });
        assertThat(answers.getLast().statusCode()).as(answers.getLast().body()).isEqualTo(202);
        return (JsonObject) Client.read(answers.getLast().body());
    }
}
