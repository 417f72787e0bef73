package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.DeskSteps.row;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.jitrace.acceptance.BrandSite;
import com.jitrace.launcher.process.DeadlinePoller;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

/** Requests that manufacturers and suppliers send to the REST API, for tests of parts. */
final class Makers {
    static final String SHAFT = """
            {"tracing":"PIECE","characteristics":[
              {"name":"length","nominal":"10.0","lower":"-0.05","upper":"0.1","unit":"mm"},
              {"name":"hardness","nominal":"58","lower":"0","unit":"[HRC]","confidential":true},
              {"name":"material","words":"1.4301","required":false}],
             "attachments":[{"kind":"DRAWING","title":"Shaft, sheet 1","sha256":"%s"}]}""".formatted("d".repeat(64));
    private static final Duration WITHIN = Duration.ofSeconds(60);
    private static final long A_YEAR_MILLIS = 365L * 86_400_000;

    private Makers() {}

    /** Registers a part number of the manufacturer and returns its product id. */
    static String partNumber(OrganisationClient manufacturer, String gtin, String name) {
        manufacturer.post("/api/v1/products", "text/csv", "gtin,name\n" + gtin + "," + name + "\n");
        manufacturer.settle();
        String product = product(manufacturer, gtin);
        assertThat(manufacturer
                        .post("/api/v1/parts/" + product, SHAFT)
                        .get("version")
                        .getAsInt())
                .isEqualTo(1);
        return product;
    }

    /** The id of the product with this GTIN-13. */
    static String product(OrganisationClient brand, String gtin) {
        return row(brand.get("/api/v1/products"), "gtin", "0" + gtin).get("id").getAsString();
    }

    /** Opens a gate in Bavaria that takes no samples, and returns its id. */
    static String gate(OrganisationClient brand, String name, String product) {
        return brand.post(
                        "/api/v1/gates",
                        "{\"name\":\"%s\",\"region\":\"DE-BY\",\"products\":[\"%s\"]}".formatted(name, product))
                .get("gate")
                .getAsString();
    }

    /** The second administrator approves all waiting requests, of which there must be at least one. */
    static void approveAll(BrandSite site) {
        OrganisationClient second = new OrganisationClient(site, site.apiKey("brand-admin-2"));
        List<String> waiting = second.get("/api/v1/approvals").getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(request -> request.get("state").getAsString().equals("WAITING"))
                .map(request -> request.get("id").getAsString())
                .toList();
        assertThat(waiting).isNotEmpty();
        waiting.forEach(id -> second.post("/api/v1/approvals/" + id + "/decisions", "{\"approve\":true}"));
        new OrganisationClient(site, site.apiKey("brand-admin")).settle();
    }

    /** Authorises a partner for the part number. */
    static void authorise(OrganisationClient manufacturer, String party, String product, String acts) {
        long now = System.currentTimeMillis();
        manufacturer.post(
                "/api/v1/partners/" + party + "/authorisations",
                "{\"acts\":" + acts + ",\"products\":[\"" + product + "\"],\"regions\":[\"*\"],\"from\":"
                        + (now - 60_000) + ",\"until\":" + (now + A_YEAR_MILLIS) + "}");
        manufacturer.settle();
        assertThat(DeadlinePoller.await(
                        WITHIN,
                        () -> manufacturer
                                .get("/api/v1/partners/authorisations")
                                .toString()
                                .contains(product)))
                .isTrue();
    }

    static String allot(String party, String product, long codes) {
        return "{\"party\":\"" + party + "\",\"product\":\"" + product + "\",\"codes\":" + codes + "}";
    }

    static String draw(String party, String product, int count) {
        return "{\"party\":\"" + party + "\",\"product\":\"" + product + "\",\"count\":" + count + "}";
    }

    /** Draws codes and waits until they are on the chain. Each row has: item, GTIN, code, link. */
    static List<String[]> drawn(OrganisationClient supplier, String party, String product, int count) {
        String ref = supplier.post("/api/v1/supplies/draws", draw(party, product, count))
                .get("ref")
                .getAsString();
        untilThere(supplier, ref);
        return list(supplier, ref);
    }

    static void untilThere(OrganisationClient supplier, String ref) {
        assertThat(DeadlinePoller.await(
                        WITHIN,
                        () -> row(supplier.get("/api/v1/supplies/draws"), "ref", ref)
                                .get("state")
                                .getAsString()
                                .equals("THERE")))
                .as("the chain has the codes of " + ref)
                .isTrue();
    }

    static List<String[]> list(OrganisationClient supplier, String ref) {
        HttpResponse<String> answer =
                supplier.call("POST", "/api/v1/supplies/draws/" + ref + "/lists", "application/json", "{}");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return answer.body().lines().skip(1).map(row -> row.split(",", -1)).toList();
    }

    /** A CSV file of part records; the last digit of the piece's number sets the length, from 10.00 to 10.09. */
    static String file(List<String[]> codes, int first, int end) {
        StringBuilder file = new StringBuilder("code,serial,length [mm],hardness [[HRC]],material\r\n");
        for (int i = first; i < end; i++) {
            file.append(codes.get(i)[2])
                    .append(",S-")
                    .append(i)
                    .append(",10.0")
                    .append(i % 10)
                    .append(",60,1.4301\r\n");
        }
        return file.toString();
    }

    /** Orders items of the brand and releases them. Each row has: item, GTIN, code, link. */
    static List<String[]> released(BrandSite site, OrganisationClient brand, String product, int count) {
        String ref = brand.post("/api/v1/batches", "{\"product\":\"" + product + "\",\"count\":" + count + "}")
                .get("batch")
                .getAsString();
        brand.settle();
        List<String[]> codes = codes(site, brand, ref);
        brand.post(
                "/api/v1/releases",
                "{\"batch\":\"" + ref + "\",\"first\":0,\"last\":" + (count - 1) + ",\"region\":\"DE-BY\"}");
        brand.settle();
        return codes;
    }

    /** The list of a batch's codes, which needs the approval of a second user. */
    static List<String[]> codes(BrandSite site, OrganisationClient brand, String ref) {
        return SecondBrand.codes(brand, new OrganisationClient(site, site.apiKey("brand-admin-2")), ref);
    }

    static JsonArray records(OrganisationClient house, String ref, int index) {
        return house.get("/api/v1/partrecords/" + ref + "/" + index).getAsJsonArray();
    }

    /** @param of the goods that the quality notice is about */
    static String notice(String of) {
        return "{\"of\":\"" + of
                + "\",\"words\":\"Cracks at the flange\",\"remedy\":\"Do not fit it\",\"severity\":\"CRITICAL\"}";
    }

    static JsonObject row(JsonElement rows, String field, String value) {
        for (JsonElement row : rows.getAsJsonArray()) {
            if (row.getAsJsonObject().get(field).getAsString().equals(value)) {
                return row.getAsJsonObject();
            }
        }
        throw new AssertionError("no row has " + field + " " + value + ": " + rows);
    }

    static JsonObject json(HttpResponse<String> answer, int status) {
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        return JsonParser.parseString(answer.body()).getAsJsonObject();
    }
}
