package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.jitrace.acceptance.ClientAddresses;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Team;
import com.microsoft.playwright.assertions.LocatorAssertions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the walks of a brand share: one signed-in desk each for the brand and its distributor, and set-up by REST. */
final class BrandOffice implements AutoCloseable {
    /** For what an open page learns by itself. */
    static final LocatorAssertions.ContainsTextOptions SOON =
            new LocatorAssertions.ContainsTextOptions().setTimeout(60_000);

    /** The items of one order, as the rows of its list. */
    record Goods(List<String[]> rows) {
        String batch() {
            return code(0).substring(0, 5);
        }

        String code(int index) {
            return rows.get(index)[2];
        }

        String link(int index) {
            return rows.get(index)[3];
        }
    }

    final FreshBrand site;
    final OrganisationClient program;
    private final Map<String, Desk> desks = new HashMap<>();
    private @Nullable Team secondPartner;

    BrandOffice(FreshBrand site) {
        this.site = site;
        program = new OrganisationClient(site, site.apiKey("brand-admin"));
    }

    /** The desk of the brand's administrator, on this page. The caller does not close it. */
    Desk brandAt(String page) {
        return deskAt("brand-admin", page);
    }

    /** The same for the distributor. */
    Desk partnerAt(String page) {
        return deskAt("distributor", page);
    }

    private Desk deskAt(String role, String page) {
        return go(desks.computeIfAbsent(role, absent -> Desk.signIn(site, role)), page);
    }

    /** Loads a page such as "goods" or "goods?q=x" by its address; the way through the menu would load two. */
    Desk go(Desk desk, String page) {
        desk.page().navigate(site.url() + "/console/" + page.replaceFirst("^\\w+", "$0.xhtml"));
        desk.page().mouse().move(0, 0); // nothing is renewed below the pointer
        return desk;
    }

    /** For walks that change a partnership, which the others need as it is. */
    Team secondPartner() {
        if (secondPartner == null) {
            secondPartner = site.brand().bringPartner("Sudlicht Handel");
        }
        return secondPartner;
    }

    /** See {@link FreshBrand#gtin}. */
    JsonObject product(int number) {
        return Makers.row(program.get("/api/v1/products"), "gtin", "0" + site.gtin(number));
    }

    String productId(int number) {
        return product(number).get("id").getAsString();
    }

    /** Orders codes for the first product, and returns their batch. */
    String order(int count) {
        JsonObject ordered =
                program.post("/api/v1/batches", "{\"product\":\"%s\",\"count\":%d}".formatted(productId(1), count));
        program.settle();
        return ordered.get("batch").getAsString();
    }

    /** The same, and releases the items. */
    String stock(int count) {
        String batch = order(count);
        program.post("/api/v1/releases", items(batch, 0, count - 1) + "}");
        program.settle();
        return batch;
    }

    Goods goods(String batch) {
        return new Goods(Makers.codes(site, program, batch));
    }

    /** Returns before the shipment is final. */
    void ship(String batch, int first, int last, Team to) {
        program.post(
                "/api/v1/shipments",
                items(batch, first, last) + ",\"to\":\"" + site.brand().party(to) + "\"}");
    }

    /** New items that this partner has received in Hamburg. */
    Goods heldBy(Team partner, int count) {
        String batch = stock(count);
        ship(batch, 0, count - 1, partner);
        Goods goods = goods(batch);
        OrganisationClient receiver = new OrganisationClient(site, partner.apiKey("distributor"));
        receiver.post("/api/v1/receipts", items(batch, 0, count - 1) + ",\"region\":\"DE-HH\"}");
        receiver.settle();
        return goods;
    }

    private static String items(String batch, int first, int last) {
        return "{\"batch\":\"%s\",\"first\":%d,\"last\":%d".formatted(batch, first, last);
    }

    /** The second administrator approves the newest request. */
    void approve() {
        OrganisationClient second = new OrganisationClient(site, site.apiKey("brand-admin-2"));
        String id = second.get("/api/v1/approvals")
                .getAsJsonArray()
                .get(0)
                .getAsJsonObject()
                .get("id")
                .getAsString();
        second.post("/api/v1/approvals/" + id + "/decisions", "{\"approve\":true}");
        program.settle();
    }

    /** The page that one more consumer reads. */
    String check(String link) {
        return asConsumer(HttpRequest.newBuilder(URI.create(link)).header("Accept", "text/html"), 200);
    }

    /** One more consumer reports this item. */
    void report(String code, String json) {
        asConsumer(
                HttpRequest.newBuilder(URI.create(site.url() + "/api/v1/items/00000000000000/" + code + "/reports"))
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(json)),
                201);
    }

    private String asConsumer(HttpRequest.Builder request, int status) {
        try {
            HttpResponse<String> answer = site.send(request.header("X-Forwarded-For", ClientAddresses.next())
                    .header("User-Agent", "Mozilla/5.0 (Linux; Android 14) Mobile"));
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
            return answer.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        desks.values().forEach(Desk::close);
    }
}
