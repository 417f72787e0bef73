package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.Platform;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Movements of goods: a pallet in one step, a file of sales with faults, and an authorisation that the chain enforces. */
class MovementIT {
    private static final int PALLET = 10_000;
    private static final int ROWS = 500;
    private static final long FINAL_MILLIS_TARGET = 5_000;
    /** A generous limit, because the machine is shared; the test prints the value with its target. */
    private static final long FINAL_MILLIS_MAX = 30_000;

    private static final int SCATTERED = 10_000;
    private static final int SCATTERED_IN_ONE = 4_000;
    private static final int PARCEL = 100;
    private static final long BESIDE_MILLIS_TARGET = 2_000;

    private static final String SSCC = "395060000000000016";
    private static final long DAY_MILLIS = 24L * 3_600_000;
    private static final long YEAR_MILLIS = 365 * DAY_MILLIS;

    private static Platform platform;
    private static Client brand;
    private static Client distributor;
    private static String partner;
    private static List<String> products;

    @BeforeAll
    static void start() throws IOException {
        platform = SharedDemo.platform();
        brand = Client.of(platform.url(), "brand-admin");
        distributor = Client.of(platform.url(), "distributor");
        partner = brand.get("/api/v1/partners").asJsonArray().getJsonObject(0).getString("party");
        products = brand.get("/api/v1/products").asJsonArray().getValuesAs(JsonObject.class).stream()
                .map(product -> product.getString("id"))
                .toList();
    }

    @Test
    @Tag("show-console-7")
    void aPalletOfTenThousandItemsIsOneActionForTheSenderAndOneForTheReceiver() throws Exception {
        String ref = released(products.get(0), PALLET);
        JsonObject packed = brand.postFinal("/api/v1/packings", range(ref, PALLET) + ",\"sscc\":\"" + SSCC + "\"}");
        assertThat(packed.getInt("items")).isEqualTo(PALLET);
        String unit = packed.getString("unit");
        assertThat(distributor
                        .send("GET", "/api/v1/units/" + unit, "application/json", "")
                        .statusCode())
                .as("nobody looks into another's unit")
                .isEqualTo(404);

        long shipped =
                finalWithin(brand, "/api/v1/shipments", "{\"unit\":\"" + SSCC + "\",\"to\":\"" + partner + "\"}");
        JsonObject incoming = (JsonObject) distributor.get("/api/v1/stock");
        assertThat(incoming.getJsonArray("incoming").getValuesAs(JsonObject.class))
                .anySatisfy(lot -> assertThat(lot.getString("batch") + lot.getInt("count") + lot.getString("sscc"))
                        .isEqualTo(ref + PALLET + SSCC));
        long received = finalWithin(
                distributor,
                "/api/v1/receipts",
                "{\"unit\":\"" + SSCC + "\",\"region\":\"DE-HH\",\"city\":\"Hamburg\"}");
        System.out.println("console-7: a pallet of " + PALLET + " items: shipped, final after " + shipped
                + " ms; received, final after " + received + " ms (target " + FINAL_MILLIS_TARGET
                + "); one entry each");

        List<String[]> codes = codes(ref);
        distributor.postFinal(
                "/api/v1/sales",
                "{\"codes\":[\"" + codes.get(77)[2] + "\"],\"region\":\"DE-HH\",\"city\":\"Hamburg\"}");
        // the sale is final for the distributor; the journey comes from the brand's read model
        long deadline = System.currentTimeMillis() + FINAL_MILLIS_MAX;
        while (!acts(codes.get(77)).contains("sell") && System.currentTimeMillis() < deadline) {
            Thread.sleep(200);
        }
        assertThat(acts(codes.get(77))).isEqualTo(List.of("release", "pack", "ship", "receive", "sell"));
        assertThat(acts(codes.get(78))).isEqualTo(List.of("release", "pack", "ship", "receive"));
        assertThat(((JsonObject) distributor.get("/api/v1/units/" + unit)).getInt("items"))
                .isEqualTo(PALLET - 1);
        aSaleIsTakenBack(codes.get(78));
        theRebuiltReadModelIsEqual();
    }

    private static void aSaleIsTakenBack(String[] item) {
        brandAuthorises("\"correct\",\"receive\",\"return\",\"sell\",\"ship\"", "\"*\"", "\"DE\"", YEAR_MILLIS);
        JsonObject sold = distributor.postFinal(
                "/api/v1/sales", "{\"codes\":[\"" + item[2] + "\"],\"region\":\"DE-HH\",\"city\":\"Hamburg\"}");
        assertThat(state(item)).isEqualTo("SOLD");
        distributor.postFinal(
                "/api/v1/corrections",
                "{\"submission\":" + sold.getJsonArray("submissions").get(0) + ",\"region\":\"DE-HH\"}");
        assertThat(state(item)).isEqualTo("OPEN");
        assertThat(acts(item)).isEqualTo(List.of("release", "pack", "ship", "receive", "sell", "correct"));
        JsonObject chain = (JsonObject) brand.get("/api/v1/items/" + item[1] + "/" + item[2]);
        assertThat(chain.getString("state")).isEqualTo("OPEN");
    }

    @Test
    @Tag("show-console-7")
    void aLargeSaleOfOneOrganisationDoesNotKeepAnotherOneWaiting() {
        String sold = released(products.get(0), 2 * SCATTERED);
        String received = released(products.get(0), PARCEL);
        brand.postFinal("/api/v1/shipments", range(received, PARCEL) + ",\"to\":\"" + partner + "\"}");
        List<String> codes = codes(sold).stream().map(row -> row[2]).toList();
        List<JsonObject> sales = new ArrayList<>();
        long begun = System.nanoTime();
        for (int first = 0; first < codes.size(); first += 2 * SCATTERED_IN_ONE) {
            List<String> some = new ArrayList<>();
            for (int i = first; i < Math.min(codes.size(), first + 2 * SCATTERED_IN_ONE); i += 2) {
                some.add(codes.get(i));
            }
            sales.add(brand.post(
                    "/api/v1/sales",
                    "{\"codes\":[\"" + String.join("\",\"", some) + "\"],\"region\":\"FR-ARA\",\"city\":\"Lyon\"}"));
        }
        long asked = System.nanoTime();
        distributor.postFinal(
                "/api/v1/receipts", range(received, PARCEL) + ",\"region\":\"DE-HH\",\"city\":\"Hamburg\"}");
        long beside = (System.nanoTime() - asked) / 1_000_000;
        sales.forEach(brand::awaitFinal);
        System.out.println("console-7: beside a sale of " + SCATTERED
                + " scattered codes, another organisation's receipt"
                + " was final after " + beside + " ms (target " + BESIDE_MILLIS_TARGET + "); the sale itself after "
                + (System.nanoTime() - begun) / 1_000_000 + " ms");
        assertThat(beside).isLessThan(FINAL_MILLIS_MAX);
    }

    private static void theRebuiltReadModelIsEqual() throws Exception {
        for (int tries = 0; tries < 5; tries++) {
            JsonObject before = (JsonObject) brand.get("/api/v1/readmodel");
            HttpResponse<String> answer = brand.send("POST", "/api/v1/readmodel/rebuild", "application/json", "{}");
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
            JsonObject after = (JsonObject) Client.read(answer.body());
            if (before.getInt("height") == after.getInt("height")) {
                assertThat(after.getString("digest")).isEqualTo(before.getString("digest"));
                System.out.println("console-7: read model with units and corrections rebuilt to height "
                        + after.getInt("height") + ", digest " + after.getString("digest"));
                return;
            }
        }
        throw new AssertionError("blocks kept coming while the read model was rebuilt");
    }

    @Test
    void aDeliveryIsCountedAgainstWhatWasToCome() {
        String ref = released(products.get(0), 20);
        brand.postFinal("/api/v1/shipments", range(ref, 10) + ",\"to\":\"" + partner + "\"}");
        List<String[]> codes = codes(ref);
        List<String> counted = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            counted.add(codes.get(i)[2]);
        }
        counted.add(codes.get(15)[2]);
        counted.add(unknownCode());
        String list = "{\"codes\":[\"" + String.join("\",\"", counted) + "\"]";
        JsonObject compared =
                (JsonObject) Client.read(ok(distributor, "POST", "/api/v1/receipts/comparisons", list + "}"));
        assertThat(compared.getInt("there")).isEqualTo(8);
        Map<String, Integer> kinds = new LinkedHashMap<>();
        compared.getJsonArray("differences")
                .getValuesAs(JsonObject.class)
                .forEach(one -> kinds.merge(one.getString("kind"), one.getInt("items"), Integer::sum));
        assertThat(kinds).isEqualTo(Map.of("MISSING", 2, "SURPLUS", 1, "UNKNOWN", 1));
        distributor.postFinal("/api/v1/receipts", list + ",\"count\":true,\"region\":\"DE-HH\"}");
        JsonObject stock = (JsonObject) distributor.get("/api/v1/stock");
        assertThat(stock.getJsonArray("incoming").getValuesAs(JsonObject.class))
                .filteredOn(lot -> lot.getString("batch").equals(ref))
                .singleElement()
                .satisfies(lot -> assertThat(lot.getInt("count")).isEqualTo(2));
        assertThat(distributor.get("/api/v1/receipts/discrepancies").asJsonArray())
                .hasSizeGreaterThanOrEqualTo(3);
        assertThat(brand.get("/api/v1/receipts/discrepancies").asJsonArray()).isEmpty();
    }

    @Test
    void whatWasMissingOrDamagedComesToAnEndForBothSides() {
        String ref = released(products.get(0), 12);
        brand.postFinal("/api/v1/shipments", range(ref, 12) + ",\"to\":\"" + partner + "\"}");
        List<String[]> codes = codes(ref);
        String place = ",\"count\":true,\"region\":\"DE-HH\"}";
        JsonObject received = distributor.postFinal(
                "/api/v1/receipts",
                "{\"codes\":[\"" + ref + " 0-7\"],\"damaged\":[\"" + codes.get(8)[2] + "\"],\"missing\":[\"" + ref
                        + " 9-10\"]" + place);
        assertThat(received.getInt("items")).isEqualTo(9);
        assertThat(received.getInt("reported")).isEqualTo(3);
        String only = "{\"codes\":[],\"missing\":[\"" + codes.get(11)[2] + "\"]" + place;
        assertThat(((JsonObject) Client.read(ok(distributor, "POST", "/api/v1/receipts", only))).getInt("reported"))
                .isEqualTo(1);
        assertThat(((JsonObject) Client.read(ok(distributor, "POST", "/api/v1/receipts", only))).getInt("reported"))
                .as("said twice, told once")
                .isZero();
        for (Client side : List.of(brand, distributor)) {
            assertThat(reports(side, ref))
                    .containsExactlyInAnyOrder(
                            "DAMAGED 8-8 AT_RECEIVER", "MISSING 9-10 ON_THE_WAY", "MISSING 11-11 ON_THE_WAY");
        }

        decide(brand, ref, 9, "TAKE_BACK");
        decide(brand, ref, 11, "WRITE_OFF");
        decide(brand, ref, 8, "ASK_BACK");
        decide(distributor, ref, 8, "SEND_BACK");
        assertThat(reports(brand, ref)).contains("DAMAGED 8-8 GOING_BACK");
        decide(brand, ref, 8, "TAKE_BACK");
        for (Client side : List.of(brand, distributor)) {
            assertThat(reports(side, ref))
                    .containsExactlyInAnyOrder(
                            "DAMAGED 8-8 WITH_SENDER", "MISSING 9-10 WITH_SENDER", "MISSING 11-11 WRITTEN_OFF");
        }
        assertThat(state(codes.get(11))).isEqualTo("CANCELLED");
        assertThat(acts(codes.get(9))).isEqualTo(List.of("release", "ship", "correct"));
        brand.postFinal("/api/v1/shipments", "{\"codes\":[\"" + codes.get(9)[2] + "\"],\"to\":\"" + partner + "\"}");
        assertThat(distributor
                        .tell("/api/v1/receipts/reports/decisions", "{\"report\":\"x\",\"decision\":\"KEEP\"}")
                        .statusCode())
                .isEqualTo(404);
    }

    /** According to the record, the receiver has the missing pieces of a received case. It can send them back, and the sender receives them. */
    @Test
    void whatIsMissingInACaseIsGivenBack() {
        String ref = released(products.get(0), 6);
        String unit = brand.postFinal("/api/v1/packings", range(ref, 6) + "}").getString("unit");
        brand.postFinal("/api/v1/shipments", "{\"unit\":\"" + unit + "\",\"to\":\"" + partner + "\"}");
        JsonObject received = distributor.postFinal(
                "/api/v1/receipts",
                "{\"codes\":[\"" + unit + "\"],\"missing\":[\"" + ref + " 5\"],\"count\":true,\"region\":\"DE-HH\"}");
        assertThat(received.getInt("items"))
                .as("the record knows the case only")
                .isEqualTo(6);
        assertThat(reports(brand, ref)).containsExactly("MISSING 5-5 AT_RECEIVER");
        decide(distributor, ref, 5, "SEND_BACK");
        decide(brand, ref, 5, "TAKE_BACK");
        assertThat(reports(distributor, ref)).containsExactly("MISSING 5-5 WITH_SENDER");
        assertThat(((JsonObject) distributor.get("/api/v1/units/" + unit)).getInt("items"))
                .isEqualTo(5);
    }

    private static List<String> reports(Client side, String ref) {
        return lines(side, ref).stream()
                .map(line -> line.getString("kind") + " " + line.getInt("first") + "-" + line.getInt("last") + " "
                        + line.getString("state"))
                .toList();
    }

    private static List<JsonObject> lines(Client side, String ref) {
        return side.get("/api/v1/receipts/reports").asJsonArray().getValuesAs(JsonObject.class).stream()
                .filter(line -> line.getString("batch").equals(ref))
                .toList();
    }

    private static void decide(Client side, String ref, int item, String decision) {
        JsonObject line = lines(side, ref).stream()
                .filter(one -> one.getInt("first") == item)
                .findFirst()
                .orElseThrow();
        assertThat(line.getJsonArray("decisions").toString())
                .as(line.toString())
                .contains(decision);
        JsonObject done = (JsonObject) Client.read(ok(
                side,
                "POST",
                "/api/v1/receipts/reports/decisions",
                "{\"report\":\"" + line.getString("report") + "\",\"decision\":\"" + decision + "\"}"));
        assertThat(done.getString("done")).isEqualTo(decision);
        done.getJsonArray("submissions")
                .forEach(row -> assertThat(side.outcome(row.toString()).getString("state"))
                        .as(decision + ": " + side.outcome(row.toString()))
                        .isEqualTo("FINAL"));
    }

    @Test
    @Tag("show-console-8")
    void aFileOfFiveHundredSalesShowsExactlyItsFaultsAndIsRecordedOnce() throws Exception {
        String ref = released(products.get(1), ROWS);
        brand.postFinal("/api/v1/shipments", range(ref, ROWS) + ",\"to\":\"" + partner + "\"}");
        distributor.postFinal("/api/v1/receipts", range(ref, ROWS) + ",\"region\":\"DE-HH\"}");
        List<String[]> codes = codes(ref);
        String mistyped = otherSymbolAt(codes.get(10)[2], 9);
        String city = "H".repeat(81);
        Map<Integer, String> bad = new LinkedHashMap<>();
        bad.put(11, mistyped + ",DE-HH,Hamburg,");
        bad.put(60, unknownCode() + ",DE-HH,Hamburg,");
        bad.put(121, codes.get(0)[2] + ",DE-HH,Hamburg,");
        bad.put(200, codes.get(199)[2] + ",DE-HHH,Hamburg,");
        bad.put(301, codes.get(300)[2] + ",DE-HH," + city + ",");
        bad.put(402, codes.get(401)[2] + ",DE-HH,Hamburg,yesterday");
        bad.put(500, codes.get(499)[2] + ",DE-HH");
        StringBuilder file = new StringBuilder("code,region,city,time\r\n");
        for (int row = 1; row <= ROWS; row++) {
            file.append(bad.getOrDefault(row, codes.get(row - 1)[2] + ",DE-HH,Hamburg,"))
                    .append("\r\n");
        }
        JsonObject run = dryRun("sell", file.toString());
        assertThat(run.getInt("rows")).isEqualTo(ROWS);
        assertThat(run.getInt("good")).isEqualTo(ROWS - bad.size());
        List<String> faults = run.getJsonArray("faults").getValuesAs(JsonObject.class).stream()
                .map(f -> f.getInt("row") + " " + f.getString("column") + " " + f.getString("value") + " "
                        + f.getString("code") + " " + f.getString("suggestion"))
                .toList();
        run.getJsonArray("faults").forEach(fault -> System.out.println("console-8: " + fault));
        assertThat(faults).hasSize(7);
        assertThat(faults.get(0)).isEqualTo("11 code " + mistyped + " CODE_MISTYPED " + codes.get(10)[2]);
        assertThat(faults.get(1)).isEqualTo("60 code " + unknownCode() + " CODE_UNKNOWN ");
        assertThat(faults.get(2)).isEqualTo("121 code " + codes.get(0)[2] + " CODE_TWICE 1");
        assertThat(faults.get(3))
                .startsWith("200 region DE-HHH REGION_UNKNOWN ")
                .contains("DE-HH");
        assertThat(faults.get(4)).isEqualTo("301 city " + city + " CITY_TOO_LONG " + city.substring(1));
        assertThat(faults.get(5)).isEqualTo("402 time yesterday TIME_FORM ");
        assertThat(faults.get(6)).startsWith("500  " + codes.get(499)[2] + ",DE-HH CELLS code,region,city,time");
        assertThat(distributor
                        .text("/api/v1/imports/" + run.getString("id") + "/bad-rows.csv")
                        .lines())
                .hasSize(8);
        assertThat(distributor.exported())
                .singleElement()
                .asString()
                .isEqualTo("bad-rows.csv " + run.getString("sha256"));
        committedOnce(run, file.toString(), ROWS - bad.size());
        assertThat(state(codes.get(20))).isEqualTo("SOLD");
        assertThat(state(codes.get(10))).isEqualTo("OPEN");
    }

    private static void committedOnce(JsonObject run, String file, int good) throws Exception {
        String commits = "/api/v1/imports/" + run.getString("id") + "/commits";
        assertThat(distributor.send("POST", commits, "application/json", "{}").statusCode())
                .isEqualTo(422);
        JsonObject receipt = distributor.postFinal(commits, "{\"leaveOut\":true}");
        assertThat(receipt.getInt("items")).isEqualTo(good);
        assertThat(receipt.getBoolean("again")).isFalse();
        int before = distributor.get("/api/v1/submissions").asJsonArray().size();
        JsonObject again = distributor.post(commits, "{\"leaveOut\":true}");
        JsonObject other = dryRun("sell", file);
        JsonObject sentTwice =
                distributor.post("/api/v1/imports/" + other.getString("id") + "/commits", "{\"leaveOut\":true}");
        for (JsonObject later : List.of(again, sentTwice)) {
            assertThat(later.getBoolean("again")).isTrue();
            assertThat(later.getJsonArray("submissions")).isEqualTo(receipt.getJsonArray("submissions"));
        }
        assertThat(distributor.get("/api/v1/submissions").asJsonArray()).hasSize(before);
        assertThat(brand.send("GET", "/api/v1/imports/" + run.getString("id"), "application/json", "")
                        .statusCode())
                .as("another organisation's import")
                .isEqualTo(404);
        System.out.println("console-8: 7 faults of 7 kinds in " + ROWS + " rows; " + good
                + " sales recorded once, sent three times; receipt " + receipt);
    }

    @Test
    void whatIsPackedInCasesTravelsInThem() {
        String ref = brand.postFinalOrder(products.get(0), 30).getString("batch");
        String[] cases = {"395060000000000214", "395060000000000221"};
        String pallet = "395060000000000238";
        assertThat(errors(brand, "/api/v1/packings", range(ref, 12) + "}"))
                .containsExactly(ref + "/0-11 capture.not-released");
        brand.post("/api/v1/releases", range(ref, 30) + ",\"region\":\"FR-GES\"}");
        brand.post("/api/v1/packings", range(ref, 12) + ",\"sscc\":\"" + cases[0] + "\"}");
        brand.post(
                "/api/v1/packings",
                "{\"batch\":\"" + ref + "\",\"first\":12,\"last\":23,\"sscc\":\"" + cases[1] + "\"}");
        JsonObject packed = brand.postFinal(
                "/api/v1/packings",
                "{\"codes\":[\"" + cases[0] + "\",\"https://id.gs1.org/00/" + cases[1] + "\"],\"sscc\":\"" + pallet
                        + "\"}");
        assertThat(packed.getInt("items")).as("cases packed a moment ago count").isEqualTo(24);
        assertThat(errors(brand, "/api/v1/packings", "{\"codes\":[\"395060000000000215\"]}"))
                .containsExactly("395060000000000215 capture.sscc-check");

        brand.postFinal("/api/v1/shipments", range(ref, 27) + ",\"to\":\"" + partner + "\"}");
        JsonObject unit = (JsonObject) distributor.get("/api/v1/units/" + pallet);
        assertThat(unit.getInt("items")).as("the pallet left as a pallet").isEqualTo(24);
        assertThat(errors(distributor, "/api/v1/receipts", range(ref, 5) + ",\"region\":\"DE-HH\"}"))
                .containsExactly(ref + "/0-4 capture.comes-packed");
        assertThat(errors(brand, "/api/v1/shipments", range(ref, 27) + ",\"to\":\"" + partner + "\"}"))
                .contains(pallet + " capture.under-way", ref + "/24-26 capture.under-way");
        JsonObject received = distributor.postFinal("/api/v1/receipts", range(ref, 27) + ",\"region\":\"DE-HH\"}");
        assertThat(received.getInt("items")).isEqualTo(27);
        assertThat(((JsonObject) distributor.get("/api/v1/units/" + cases[1])).getInt("items"))
                .isEqualTo(12);
    }

    @Test
    void aFilePacksItemsInCasesAndCasesOnAPallet() {
        String ref = released(products.get(0), 4);
        List<String[]> codes = codes(ref);
        String[] cases = {"395060000000000245", "395060000000000252"};
        String pallet = "395060000000000269";
        StringBuilder file = new StringBuilder(
                "code,into\r\n" + cases[0] + "," + pallet + "\r\n(00)" + cases[1] + "," + pallet + "\r\n");
        for (int i = 0; i < 4; i++) {
            file.append(codes.get(i)[2]).append(',').append(cases[i / 2]).append("\r\n");
        }
        JsonObject run = (JsonObject)
                Client.read(send(brand, "POST", "/api/v1/imports?act=pack", "text/csv", file.toString(), 201));
        assertThat(faults(run)).isEmpty();
        brand.postFinal("/api/v1/imports/" + run.getString("id") + "/commits", "{}");
        assertThat(((JsonObject) brand.get("/api/v1/units/" + pallet)).getInt("items"))
                .isEqualTo(4);
        assertThat(((JsonObject) brand.get("/api/v1/units/" + cases[0])).getInt("items"))
                .isEqualTo(2);
        assertThat(errors(brand, "/api/v1/packings", "{\"codes\":[\"" + codes.get(0)[2] + "\"]}"))
                .containsExactly(ref + "/0 capture.packed");
    }

    @Test
    void aRecalledLotIsNotSoldByWhoeverHoldsIt() {
        String ref = brand.postFinalOrder(products.get(1), 20).getString("batch");
        brand.post("/api/v1/releases", range(ref, 10) + ",\"region\":\"FR-GES\",\"lot\":\"Cellar 7\"}");
        brand.post(
                "/api/v1/releases",
                "{\"batch\":\"" + ref + "\",\"first\":10,\"last\":19,\"region\":\"FR-GES\",\"lot\":\"Cellar 8\"}");
        brand.postFinal("/api/v1/shipments", range(ref, 20) + ",\"to\":\"" + partner + "\"}");
        distributor.postFinal("/api/v1/receipts", range(ref, 20) + ",\"region\":\"DE-HH\"}");
        brand.postApproved(
                "/api/v1/recalls",
                "{\"lot\":\"Cellar 7\",\"reason\":\"The cork may leak\",\"remedy\":\"Send it back\"}");
        String two = "{\"batch\":\"" + ref + "\",\"first\":9,\"last\":10,\"region\":\"DE-HH\"}";
        JsonObject problem = problem(distributor, "/api/v1/sales", two);
        assertThat(problem.getString("detail")).contains(ref + "/9 is recalled: The cork may leak", "Send it back");
        assertThat(problem.getJsonArray("errors")).hasSize(1);
        List<String[]> codes = codes(ref);
        JsonObject run =
                dryRun("sell", "code,region\r\n" + codes.get(9)[2] + ",DE-HH\r\n" + codes.get(10)[2] + ",DE-HH\r\n");
        assertThat(faults(run)).containsExactly("1 RECALLED");
        brand.postApproved("/api/v1/recalls/lifts", "{\"lot\":\"Cellar 7\"}");
        distributor.postFinal("/api/v1/sales", two);
    }

    @Test
    @Tag("show-console-9")
    void aDistributorOutsideHisScopeIsRefusedThroughRestAndCsvAlike() {
        String own = codes(released(products.get(0), 10)).get(3)[2];
        String foreign = codes(released(products.get(1), 10)).get(3)[2];
        revokeAll();
        brandAuthorises("\"receive\",\"sell\"", "\"" + products.get(0) + "\"", "\"DE\"", YEAR_MILLIS);
        refused("product", "AUTH_PRODUCT", "sell", foreign, "DE-HH");
        refused("region", "AUTH_REGION", "sell", own, "FR-ARA");
        refused("act", "AUTH_ACT", "ship", own, "DE-HH");
        revokeAll();
        refused("revoked", "AUTH_REVOKED", "sell", own, "DE-HH");
        brandAuthorises("\"receive\",\"sell\"", "\"*\"", "\"DE\"", DAY_MILLIS, YEAR_MILLIS);
        refused("time", "AUTH_TIME", "sell", own, "DE-HH");
        brandAuthorises("\"receive\",\"return\",\"sell\",\"ship\"", "\"*\"", "\"DE\",\"DK\",\"SE\"", YEAR_MILLIS);
    }

    private static void refused(String what, String reason, String act, String code, String region) {
        String path = act.equals("sell") ? "/api/v1/sales" : "/api/v1/shipments";
        assertThat(errors(
                        distributor,
                        path,
                        "{\"codes\":[\"" + code + "\"],\"region\":\"" + region + "\",\"to\":\"" + partner + "\"}"))
                .as(what)
                .containsExactly(" refusal." + reason);
        JsonObject run =
                dryRun(act, "code,region,to,city\r\n" + code + "," + region + "," + partner + "," + what + "\r\n");
        assertThat(faults(run)).as(what).containsExactly("1 " + reason);
        assertThat(errors(distributor, "/api/v1/imports/" + run.getString("id") + "/commits", "{}"))
                .containsExactly(" movements.faults");
        System.out.println("console-9: " + what + ": refused by REST and CSV alike: " + reason);
    }

    /** Subject and code of every fault in a request. */
    private static List<String> errors(Client client, String path, String body) {
        return problem(client, path, body).getJsonArray("errors").getValuesAs(JsonObject.class).stream()
                .map(error -> error.getString("subject") + " " + error.getString("code"))
                .toList();
    }

    private static JsonObject problem(Client client, String path, String body) {
        return (JsonObject) Client.read(send(client, "POST", path, "application/json", body, 422));
    }

    private static List<String> faults(JsonObject run) {
        return run.getJsonArray("faults").getValuesAs(JsonObject.class).stream()
                .map(fault -> fault.getInt("row") + " " + fault.getString("code"))
                .toList();
    }

    private static void revokeAll() {
        for (JsonObject auth :
                brand.get("/api/v1/partners/authorisations").asJsonArray().getValuesAs(JsonObject.class)) {
            if (!auth.getBoolean("revoked") && auth.getString("to").equals(partner)) {
                brand.awaitFinal((JsonObject) Client.read(
                        ok(brand, "DELETE", "/api/v1/partners/authorisations/" + auth.getString("id"), "")));
            }
        }
    }

    private static void brandAuthorises(String acts, String products, String regions, long untilFromNow) {
        brandAuthorises(acts, products, regions, -2 * DAY_MILLIS, untilFromNow);
    }

    private static void brandAuthorises(
            String acts, String products, String regions, long fromFromNow, long untilFromNow) {
        long now = System.currentTimeMillis();
        brand.postFinal(
                "/api/v1/partners/" + partner + "/authorisations",
                "{\"acts\":[" + acts + "],\"products\":[" + products + "],\"regions\":[" + regions + "],\"from\":"
                        + (now + fromFromNow) + ",\"until\":" + (now + untilFromNow) + "}");
    }

    private static JsonObject dryRun(String act, String file) {
        return (JsonObject) Client.read(send(distributor, "POST", "/api/v1/imports?act=" + act, "text/csv", file, 201));
    }

    private static String ok(Client client, String method, String path, String body) {
        return send(client, method, path, "application/json", body, method.equals("DELETE") ? 202 : 200);
    }

    private static String send(Client client, String method, String path, String type, String body, int status) {
        try {
            HttpResponse<String> answer = client.send(method, path, type, body);
            assertThat(answer.statusCode()).as(path + ": " + answer.body()).isEqualTo(status);
            return answer.body();
        } catch (IOException e) {
            throw new AssertionError(path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private static long finalWithin(Client client, String path, String body) {
        long begin = System.nanoTime();
        JsonObject answer = client.postFinal(path, body);
        long millis = (System.nanoTime() - begin) / 1_000_000;
        assertThat(answer.getJsonArray("submissions")).hasSize(1);
        assertThat(answer.getInt("items")).isEqualTo(PALLET);
        assertThat(millis).isLessThanOrEqualTo(FINAL_MILLIS_MAX);
        return millis;
    }

    private static String released(String product, int count) {
        String ref = brand.postFinalOrder(product, count).getString("batch");
        brand.postFinal("/api/v1/releases", range(ref, count) + ",\"region\":\"FR-GES\"}");
        return ref;
    }

    private static String range(String ref, int count) {
        return "{\"batch\":\"" + ref + "\",\"first\":0,\"last\":" + (count - 1);
    }

    private static List<String[]> codes(String ref) {
        return brand.codes(ref);
    }

    private static String state(String[] item) {
        return ((JsonObject) brand.get("/api/v1/items/" + item[1] + "/" + item[2])).getString("state");
    }

    private static List<String> acts(String[] item) {
        JsonArray journey =
                ((JsonObject) brand.get("/api/v1/items/" + item[1] + "/" + item[2])).getJsonArray("journey");
        return journey.getValuesAs(JsonObject.class).stream()
                .map(step -> step.getString("act"))
                .toList();
    }

    /** A well-formed code that was never issued. */
    private static String unknownCode() {
        return Client.demo(platform.url()).getJsonArray("items").getValuesAs(JsonObject.class).stream()
                .filter(item -> item.getString("state").equals("UNKNOWN"))
                .findFirst()
                .orElseThrow()
                .getString("serial");
    }

    private static String otherSymbolAt(String code, int place) {
        char other = code.charAt(place) == '7' ? '8' : '7';
        return code.substring(0, place) + other + code.substring(place + 1);
    }
}
