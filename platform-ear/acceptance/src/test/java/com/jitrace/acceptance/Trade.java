package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.DeadlinePoller;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Goods between the brand of a site and its partner, moved by REST. */
final class Trade {
    /** The most codes that one sale names here. */
    private static final int CODES_IN_ONE_SALE = 4_000;

    private static final String PLACE = ",\"region\":\"DE-HH\"}";

    final Client brand;
    private final Client partner;
    private final String partnerParty;
    private final String product;

    Trade(BrandSite site, String partnerName) {
        brand = Client.of(site, "brand-admin");
        partner = Client.of(site, "distributor");
        partnerParty =
                Client.row(brand.get("/api/v1/partners"), "name", partnerName).getString("party");
        product = brand.get("/api/v1/products").asJsonArray().getJsonObject(0).getString("id");
    }

    /** All items of a batch. */
    record Goods(String batch, int count) {
        /** The beginning of a request that names them. */
        String range() {
            return "{\"batch\":\"" + batch + "\",\"first\":0,\"last\":" + (count - 1);
        }
    }

    Goods released(int count) {
        Goods goods = new Goods(brand.postFinalOrder(product, count).getString("batch"), count);
        brand.postFinal("/api/v1/releases", goods.range() + PLACE);
        return goods;
    }

    Goods shippedToPartner(int count) {
        Goods goods = released(count);
        brand.postFinal("/api/v1/shipments", goods.range() + ",\"to\":\"" + partnerParty + "\"}");
        return goods;
    }

    /** Returns when the receipt is final. */
    void partnerReceives(Goods goods) {
        partner.postFinal("/api/v1/receipts", goods.range() + PLACE);
    }

    List<String> codes(Goods goods) {
        return brand.codes(goods.batch()).stream().map(row -> row[2]).toList();
    }

    /** The brand sells every second item, so that no two are a range; returns the answers without waiting for the chain. */
    List<JsonObject> sellEverySecond(List<String> codes) {
        List<String> sold = IntStream.range(0, codes.size() / 2)
                .mapToObj(i -> codes.get(2 * i))
                .toList();
        List<JsonObject> sales = new ArrayList<>();
        for (int first = 0; first < sold.size(); first += CODES_IN_ONE_SALE) {
            List<String> some = sold.subList(first, Math.min(sold.size(), first + CODES_IN_ONE_SALE));
            sales.add(brand.post("/api/v1/sales", "{\"codes\":[\"" + String.join("\",\"", some) + "\"]" + PLACE));
        }
        return sales;
    }

    /** The partner ships new parts to the brand; returns their codes when the brand's read model expects them. */
    List<String> partsForTheGate(int count) {
        Goods parts = shippedToPartner(count);
        partnerReceives(parts);
        List<String> codes = codes(parts);
        Matcher brandParty = Pattern.compile("\"brand\":\"([0-9a-f]{32})\"").matcher("");
        String verdict = "/api/v1/items/" + "0".repeat(14) + "/" + codes.getFirst();
        // a proof has the batch only from the next published checkpoint on
        assertThat(DeadlinePoller.await(
                        Duration.ofMinutes(1),
                        () -> brandParty.reset(brand.text(verdict)).find()))
                .isTrue();
        partner.postFinal("/api/v1/shipments", parts.range() + ",\"to\":\"" + brandParty.group(1) + "\"" + PLACE);
        assertThat(DeadlinePoller.await(Duration.ofMinutes(2), () -> isExpected(parts)))
                .isTrue();
        return codes;
    }

    private boolean isExpected(Goods parts) {
        return brand.get("/api/v1/stock")
                .asJsonObject()
                .getJsonArray("incoming")
                .toString()
                .contains(parts.batch());
    }

    /** Returns the gate's id. */
    String openGate() {
        return brand.done("/api/v1/gates", "{\"name\":\"Dock\",\"products\":[\"" + product + "\"]" + PLACE)
                .getString("gate");
    }

    /** The decision and its reasons, like "REJECT ALREADY_RECEIVED". */
    String scan(String gate, String code) {
        JsonObject scan = brand.done("/api/v1/gates/" + gate + "/scans", "{\"code\":\"" + code + "\"}")
                .getJsonArray("scans")
                .getJsonObject(0);
        return scan.getString("decision")
                + scan.getJsonArray("reasons").getValuesAs(JsonObject.class).stream()
                        .map(reason -> " " + reason.getString("code"))
                        .collect(Collectors.joining());
    }
}
