package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.Release.code;
import static com.jitrace.acceptance.browser.Release.rows;
import static com.jitrace.acceptance.browser.Release.text;
import static com.jitrace.acceptance.browser.Release.texts;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.net.http.HttpResponse;
import java.util.Map;

/** What a brand has set up in a release: opened bottles, rules, fields, dealers, a printed lot and a hold. */
record ReleasedBrandRecords(Caller anybody, Caller brand, JsonObject owners) {

    void openedBottlesKnowTheirOpeners() {
        for (JsonObject bottle : rows(owners, "openedBottles")) {
            String item = text(bottle, "item");
            // the release also named the region and the country
            assertThat(text(bottle, "reads"))
                    .startsWith(text(verdict(item), "headline").replaceFirst("\\.$", ", "));
            Caller opener = new Caller(anybody.url(), Map.of("Cookie", text(bottle, "openersCookie")));
            assertThat(opener.get(item).body()).contains("It was opened with this browser.");
            assertThat(opener.get(text(bottle, "capPath")).headers().firstValue("Location"))
                    .hasValueSatisfying(page -> assertThat(page).contains(code(item)));
        }
    }

    void ownRulesStopUntestedGoods() {
        JsonObject rules = owners.getAsJsonObject("ownRules");
        for (JsonObject stopped : rows(rules, "stopped")) {
            HttpResponse<String> answer = ship(text(stopped, "item"), text(rules, "shipTo"));
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(422);
            assertThat(answer.body()).contains(text(stopped, "code"));
        }
        assertThat(texts(rules, "canBeShipped")).isNotEmpty().allSatisfy(item -> {
            HttpResponse<String> answer = ship(item, text(rules, "shipTo"));
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(202);
        });
    }

    private HttpResponse<String> ship(String item, String partner) {
        String shipment = "{\"codes\":[\"%s\"],\"to\":\"%s\"}".formatted(code(item), partner);
        return brand.call("POST", "/api/v1/shipments", "application/json", shipment);
    }

    void thePageShowsOnlyTheChosenFields() {
        JsonObject fields = owners.getAsJsonObject("fieldsNotShown");
        String note = text(fields.getAsJsonObject("notOnThePage"), "x.cellar-note");
        assertThat(brand.json("/api/v1/products/" + text(fields, "product")).toString())
                .contains(note);
        assertThat(anybody.get(text(fields, "item") + "?format=json").body())
                .contains("x.serve-at")
                .doesNotContain(note);
        String shown = text(fields.getAsJsonObject("onThePage"), "x.serve-at");
        assertThat(anybody.get(text(fields, "item")).body())
                .contains(">" + shown)
                .doesNotContain(note);
    }

    void listedDealersHaveTheirTerritories() {
        for (JsonObject dealer : rows(owners, "listedDealers")) {
            JsonObject present = brand.json("/api/v1/partners/" + text(dealer, "party") + "/territories")
                    .getAsJsonArray()
                    .get(0)
                    .getAsJsonObject();
            assertThat(present.get("areas")).isEqualTo(dealer.get("territory"));
        }
    }

    void thePrintedLotAndTheHoldAreKept() {
        JsonObject lot = owners.getAsJsonObject("printedLot");
        assertThat(text(verdict(text(lot, "item")).getAsJsonObject("lot"), "label"))
                .isEqualTo(text(lot, "lot"));
        assertThat(text(verdict(text(lot, "cancelled")), "state")).isEqualTo("CANCELLED");
        assertThat(brand.json("/api/v1/holds").toString()).contains(text(owners.getAsJsonObject("hold"), "id"));
    }

    private JsonObject verdict(String item) {
        return anybody.json(item + "?format=json").getAsJsonObject();
    }
}
