package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.load.Question;
import com.jitrace.launcher.process.Deadline;
import jakarta.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Creates batches of codes through the REST API, of which a quarter is sold and a quarter released; and draws random questions about their codes. */
final class IssuedCodes {
    /** Most items that one entry can name. */
    private static final int ENTRY_ITEMS_MAX = 100_000;

    private static final int UNPROCESSABLE = 422;
    private static final long A_DAY_MILLIS = 86_400_000;
    private static final Duration SHOWN_WITHIN = Duration.ofSeconds(60);
    private static final String BRAND = "Domaine du Moulin";
    private static final String HERE = ",\"region\":\"DE-HH\",\"city\":\"Hamburg\"}";
    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).build();

    private final String url;
    private final Client brand;
    private final Client distributor;
    private final String product;

    IssuedCodes(String url) {
        this.url = url;
        this.brand = Client.of(url, "brand-admin");
        this.distributor = Client.of(url, "distributor");
        this.product =
                brand.get("/api/v1/products").asJsonArray().getJsonObject(0).getString("id");
    }

    String gtin() {
        return brand.get("/api/v1/products").asJsonArray().getJsonObject(0).getString("gtin");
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

    /** Orders a batch, moves its first half, and returns questions about {@code sampled} random codes. */
    List<Question> batch(int codes, int sampled, long seed) throws IOException {
        String ref = ordered(codes);
        release(ref, codes / 2);
        deliver(ref, codes / 4);
        ranges(ref, codes / 4).forEach(range -> distributor.postFinal("/api/v1/sales", range + HERE));
        Path list = brand.export(ref, "{\"format\":\"csv\"}");
        List<Question> questions = new ArrayList<>();
        int[] drawn = new Random(seed)
                .ints(0, codes)
                .distinct()
                .limit(sampled)
                .sorted()
                .toArray();
        try (BufferedReader lines = Files.newBufferedReader(list)) {
            lines.readLine();
            for (int item = 0; item < codes; item++) {
                String line = lines.readLine();
                if (Arrays.binarySearch(drawn, item) >= 0) {
                    questions.addAll(questions(line, item, codes));
                }
            }
            assertThat(lines.readLine()).isNull();
        }
        Files.delete(list);
        shown(questions);
        return questions;
    }

    /** Orders a batch and brings all of it to the distributor; returns the codes. */
    List<String> inStock(int codes) throws IOException {
        String ref = ordered(codes);
        release(ref, codes);
        deliver(ref, codes);
        Path list = brand.export(ref, "{\"format\":\"csv\"}");
        try (Stream<String> lines = Files.lines(list)) {
            return lines.skip(1).map(line -> line.split(",", -1)[2]).toList();
        } finally {
            Files.delete(list);
        }
    }

    /** The projection of the licence takes a moment after the submission is final, so the first order may be refused. */
    private String ordered(int codes) {
        JsonObject order =
                acceptedSoon(brand, "/api/v1/batches", "{\"product\":\"" + product + "\",\"count\":" + codes + "}");
        assertThat(brand.job(order.getString("job")).getString("state")).isEqualTo("DONE");
        JsonObject batch = (JsonObject) brand.get("/api/v1/batches/" + order.getString("batch"));
        assertThat(brand.outcome(String.valueOf(batch.get("submission"))).getString("state"))
                .isEqualTo("FINAL");
        return order.getString("batch");
    }

    private void release(String ref, int items) {
        ranges(ref, items).forEach(range -> brand.postFinal("/api/v1/releases", range + ",\"region\":\"FR-GES\"}"));
    }

    private void deliver(String ref, int items) {
        String partner =
                brand.get("/api/v1/partners").asJsonArray().getJsonObject(0).getString("party");
        for (String range : ranges(ref, items)) {
            brand.postFinal("/api/v1/shipments", range + ",\"to\":\"" + partner + "\"}");
            // the distributor's read model may follow a moment after the brand's
            distributor.awaitFinal(acceptedSoon(distributor, "/api/v1/receipts", range + HERE));
        }
    }

    /** The beginnings of bodies that name the first items of a batch. */
    private static List<String> ranges(String ref, int items) {
        return IntStream.iterate(0, first -> first < items, first -> first + ENTRY_ITEMS_MAX)
                .mapToObj(first -> "{\"batch\":\"" + ref + "\",\"first\":" + first + ",\"last\":"
                        + (Math.min(items, first + ENTRY_ITEMS_MAX) - 1))
                .toList();
    }

    private static JsonObject acceptedSoon(Client client, String path, String body) {
        List<HttpResponse<String>> answers = new ArrayList<>();
        Deadline.await(SHOWN_WITHIN, () -> {
            answers.add(client.tell(path, body));
            return answers.getLast().statusCode() != UNPROCESSABLE;
        });
        assertThat(answers.getLast().statusCode()).as(answers.getLast().body()).isEqualTo(202);
        return (JsonObject) Client.read(answers.getLast().body());
    }

    private static List<Question> questions(String line, int item, int codes) {
        String[] row = line.split(",", -1);
        assertThat(row[0]).isEqualTo(String.valueOf(item));
        String state = item < codes / 4 ? "SOLD" : item < codes / 2 ? "OPEN" : "NOT_RELEASED";
        return List.of(
                new Question(
                        Question.Kind.VERDICT,
                        "/api/v1/items/" + row[1] + "/" + row[2],
                        "\"state\":\"" + state + "\"",
                        "\"code\":\"" + row[2] + "\""),
                new Question(
                        Question.Kind.PAGE, "/01/" + row[1] + "/21/" + row[2], "data-state=\"" + state + "\"", row[2]));
    }

    /** Waits for the projection: repeats one question of each kind until it has the expected answer. */
    private void shown(List<Question> questions) {
        for (String state : List.of("SOLD", "OPEN", "NOT_RELEASED")) {
            List<Question> ofState = questions.stream()
                    .filter(q -> q.expected().contains('"' + state + '"'))
                    .toList();
            assertThat(ofState).as("codes that are " + state).isNotEmpty();
            List<Question> verdictAndPage = new ArrayList<>(ofState.subList(0, 2));
            Collections.reverse(verdictAndPage);
            verdictAndPage.forEach(question -> assertThat(Deadline.await(SHOWN_WITHIN, () -> says(question)))
                    .as(String.format(Locale.ROOT, "%s says %s", question.path(), question.expected()))
                    .isTrue());
        }
    }

    private boolean says(Question question) {
        try {
            HttpResponse<String> answer = HTTP.send(
                    HttpRequest.newBuilder(URI.create(url + question.path()))
                            .header("Accept", question.kind() == Question.Kind.PAGE ? "text/html" : "application/json")
                            .timeout(Duration.ofSeconds(30))
                            .build(),
                    BodyHandlers.ofString());
            return answer.statusCode() == 200
                    && answer.body().contains(question.expected())
                    && answer.body().contains(question.also());
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
