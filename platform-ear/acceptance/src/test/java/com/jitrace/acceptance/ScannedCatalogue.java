package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.load.Question;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A thousand products with 10,000 codes each (fewer with {@code -Djitrace.load.products}), and questions about random ones. Half of each batch is with the
 * distributor, and a quarter was sold as one range. A tenth of the items that are asked about were sold singly.
 */
final class ScannedCatalogue {
    private static final int PRODUCTS = Integer.getInteger("jitrace.load.products", 1_000);
    private static final int CODES = 10_000;
    /** Of each product. The total does not shrink with the number of products, or a short run would measure repeated checks. */
    private static final int ASKED_CODES = Math.min(CODES / 2, 250_000 / PRODUCTS);

    private static final int SOLD_TOGETHER_BELOW = CODES / 4;
    private static final int SOLD_SINGLY_BELOW = SOLD_TOGETHER_BELOW + CODES / 10;
    private static final int DELIVERED_BELOW = CODES / 2;
    private static final int PRODUCTS_AT_ONCE = 50;
    private static final long SEED = 6;

    private record AskedItem(int index, String gtin, String code) {}

    private final IssuedCodes issued;
    private final Client brand;
    private final Client distributor;
    private final Random random = new Random(SEED);

    ScannedCatalogue(IssuedCodes issued, String url) {
        this.issued = issued;
        brand = Client.of(url, "brand-admin");
        distributor = Client.of(url, "distributor");
    }

    /** Makes the products and their trade. */
    List<Question> questions() throws IOException {
        issued.licence((long) PRODUCTS * CODES);
        List<Question> questions =
                new ArrayList<>(List.of(new Question(Question.Kind.EMPTY, "/api/v1/empty", "empty", "")));
        for (int first = 0; first < PRODUCTS; first += PRODUCTS_AT_ONCE) {
            List<String> batches = issued.order(describe(first), CODES);
            issued.deliver(batches, DELIVERED_BELOW);
            IssuedCodes.recordAll(
                    distributor, "sales", IssuedCodes.ranges(batches, SOLD_TOGETHER_BELOW), IssuedCodes.HERE);
            List<List<AskedItem>> asked = draw(batches);
            IssuedCodes.recordAll(
                    distributor,
                    "sales",
                    asked.stream().map(ScannedCatalogue::soldSingly).toList(),
                    IssuedCodes.HERE);
            asked.stream()
                    .flatMap(List::stream)
                    .flatMap(ScannedCatalogue::about)
                    .forEach(questions::add);
            System.out.println((first + batches.size()) + " products are traded");
        }
        // neighbours in the list belong to the same batch, unlike real requests
        Collections.shuffle(questions, random);
        return questions;
    }

    /** Returns their ids. */
    private List<String> describe(int first) {
        List<JsonObject> answers = IntStream.range(first, Math.min(PRODUCTS, first + PRODUCTS_AT_ONCE))
                .mapToObj(number -> brand.post("/api/v1/products", """
                        {"gtin":"%s","name":"Cuvee %d","description":"A dry white wine from old vines, aged on its lees."}""".formatted(gtin(number), number)))
                .toList();
        brand.awaitFinal(answers.getLast());
        List<String> gtins = IntStream.range(first, first + answers.size())
                .mapToObj(this::gtin)
                .toList();
        return brand.get("/api/v1/products").asJsonArray().getValuesAs(JsonObject.class).stream()
                .filter(product -> gtins.contains(product.getString("gtin")))
                .map(product -> product.getString("id"))
                .toList();
    }

    private String gtin(int number) {
        return "0" + AdmittedBrand.withCheckDigit(issued.gtin().substring(1, 9) + (5_000 + number));
    }

    private List<List<AskedItem>> draw(List<String> batches) throws IOException {
        List<String> jobs = batches.stream()
                .map(ref -> brand.post("/api/v1/batches/" + ref + "/exports", "{\"format\":\"csv\"}"))
                .map(request -> brand.approve(request.getString("approval")))
                .toList();
        List<List<AskedItem>> asked = new ArrayList<>();
        for (String job : jobs) {
            assertThat(brand.job(job).getString("state")).isEqualTo("DONE");
            Path list = brand.fetch(brand.link(job));
            List<String> lines = Files.readAllLines(list);
            Files.delete(list);
            asked.add(random.ints(0, CODES)
                    .distinct()
                    .limit(ASKED_CODES)
                    .mapToObj(index -> lines.get(index + 1).split(",", -1))
                    .map(row -> new AskedItem(Integer.parseInt(row[0]), row[1], row[2]))
                    .toList());
        }
        return asked;
    }

    /** The beginning of a body. */
    private static String soldSingly(List<AskedItem> ofBatch) {
        return ofBatch.stream()
                .filter(item -> SOLD_TOGETHER_BELOW <= item.index() && item.index() < SOLD_SINGLY_BELOW)
                .map(AskedItem::code)
                .collect(Collectors.joining("\",\"", "{\"codes\":[\"", "\"]"));
    }

    /** A consumer who checks an unreleased item raises an alert, which is not the everyday case; so those have no page. */
    private static Stream<Question> about(AskedItem item) {
        boolean released = item.index() < DELIVERED_BELOW;
        String state = item.index() < SOLD_SINGLY_BELOW ? "SOLD" : released ? "OPEN" : "NOT_RELEASED";
        Question verdict = new Question(
                Question.Kind.VERDICT,
                "/api/v1/items/" + item.gtin() + "/" + item.code(),
                "\"state\":\"" + state + "\"",
                "\"code\":\"" + item.code() + "\"");
        Question page = new Question(
                Question.Kind.PAGE,
                "/01/" + item.gtin() + "/21/" + item.code(),
                "data-state=\"" + state + "\"",
                item.code());
        return released ? Stream.of(verdict, page) : Stream.of(verdict);
    }
}
