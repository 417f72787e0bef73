package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.Release.code;
import static com.jitrace.acceptance.browser.Release.rows;
import static com.jitrace.acceptance.browser.Release.text;
import static com.jitrace.acceptance.browser.Release.texts;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.jitrace.launcher.process.DeadlinePoller;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What partners, programs and tags hold of a release. */
record ReleasedSecrets(Caller anybody, Map<String, Caller> byRole, JsonObject owners) {
    void thePassportKeyOpensItsField() {
        JsonObject grant = owners.getAsJsonObject("passportGrant");
        Caller holder = new Caller(anybody.url(), Map.of("X-JiTrace-Passport-Key", text(grant, "key")));
        assertThat(holder.json(text(grant, "path")).toString())
                .contains(text(grant, "closedValue"))
                .doesNotContain(text(grant, "earlierValue"));
        assertThat(anybody.json(text(grant, "path")).toString()).doesNotContain(text(grant, "closedValue"));
    }

    void aTapCountsOnce() {
        JsonObject tag = owners.getAsJsonObject("nfcTag");
        assertThat(anybody.json(text(tag, "usedTap")).toString()).contains("tag.reused");
        assertThat(anybody.json(text(tag, "unusedTap")).toString()).contains("tag.fresh");
    }

    void theRouteSellsForItsSecret() {
        JsonObject route = owners.getAsJsonObject("route");
        String item = rows(owners, "items").stream()
                .filter(one -> text(one, "what").equals("in the shop"))
                .map(one -> text(one, "path"))
                .findFirst()
                .orElseThrow();
        String file = "code,region\n" + code(item) + ",DE-HH\n";
        Caller till = new Caller(anybody.url(), Map.of("X-JiTrace-Secret", text(route, "secret")));

        assertThat(anybody.call("POST", text(route, "address"), "text/csv", file)
                        .statusCode())
                .isBetween(401, 404);
        String answer =
                till.call("POST", text(route, "address"), "text/csv", file).body();
        assertThat(DeadlinePoller.await(
                        Duration.ofSeconds(60),
                        () -> text(anybody.json(item + "?format=json").getAsJsonObject(), "state")
                                .equals("SOLD")))
                .as(answer)
                .isTrue();
    }

    void epcisHasItsCaptureEventsAndQuery() {
        JsonObject epcis = owners.getAsJsonObject("epcis");
        Caller program = Objects.requireNonNull(byRole.get(text(epcis, "role")));
        assertThat(text(program.json("/epcis/capture/" + text(epcis, "capture")).getAsJsonObject(), "success"))
                .isEqualTo("true");
        List<String> events = texts(epcis, "events");
        assertThat(events)
                .isNotEmpty()
                .allSatisfy(id -> assertThat(program.json("/epcis/events/" + id).toString())
                        .contains(id));
        assertThat(program.json("/epcis/queries/" + text(epcis, "query") + "/events")
                        .toString())
                .containsAnyOf(events.toArray(String[]::new));
    }

    void adoptedSerialsHaveTheirStates() {
        assertThat(rows(owners, "adoptedSerials"))
                .isNotEmpty()
                .allSatisfy(serial -> assertThat(text(
                                anybody.json(text(serial, "path") + "?format=json")
                                        .getAsJsonObject(),
                                "state"))
                        .isEqualTo(text(serial, "state")));
    }

    void theDriversLinkTakesAPosition() {
        String link = text(owners.getAsJsonObject("driverLink"), "path").replace("/m/#drive/", "");
        String points = "{\"link\":\"%s\",\"points\":[{\"latitude\":49.2,\"longitude\":6.2}]}".formatted(link);
        HttpResponse<String> answer = anybody.call("POST", "/api/v1/driver-waypoints", "application/json", points);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    }

    void theHiddenCodeGivesTheSameVoucher() {
        JsonObject voucher = owners.getAsJsonObject("voucher");
        Caller buyer = new Caller(anybody.url(), Map.of("Origin", anybody.url()));
        assertThat(buyer.call(
                                "POST",
                                text(voucher, "path"),
                                "application/x-www-form-urlencoded",
                                "inner=" + text(voucher, "hiddenCode"))
                        .body())
                .contains(text(voucher, "voucher"));
    }

    void theWaitingEventMovesItsGoodsWhenItsGlnIsListed() {
        JsonObject event = owners.getAsJsonObject("waitingEvent");
        Caller brand = Objects.requireNonNull(byRole.get(text(event, "role")));
        String capture = "/epcis/capture/" + text(event, "capture");
        assertThat(text(brand.json(capture).getAsJsonObject(), "waiting")).isEqualTo("1");
        String partner = brand.json("/api/v1/partners").getAsJsonArray().asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(one -> text(one, "name").equals("Nordlicht Handel"))
                .map(one -> text(one, "party"))
                .findFirst()
                .orElseThrow();
        String site =
                "{\"name\":\"Harbour\",\"kind\":\"WAREHOUSE\",\"region\":\"DE-HH\",\"gln\":\"%s\",\"partner\":\"%s\"}"
                        .formatted(text(event, "gln"), partner);

        String answer =
                brand.call("POST", "/api/v1/sites", "application/json", site).body();

        assertThat(DeadlinePoller.await(
                        Duration.ofSeconds(60),
                        () -> text(brand.json(capture).getAsJsonObject(), "waiting")
                                .equals("0")))
                .as(answer)
                .isTrue();
        assertThat(text(brand.json(capture).getAsJsonObject(), "moved")).isNotEqualTo("0");
    }

    void thePartnerOfATierSignsIn(ReleasedAccounts accounts) throws IOException, GeneralSecurityException {
        JsonObject partner = owners.getAsJsonObject("tierPartner");
        var session = accounts.signIn(text(partner, "user"), text(partner, "password"));
        assertThat(session.json("/api/v1/partnerships").toString())
                .as("without accepting anything")
                .contains("ACTIVE")
                .doesNotContain("OFFERED");
        JsonObject stock = session.json("/api/v1/stock").getAsJsonObject();
        assertThat(stock.getAsJsonArray("incoming"))
                .as("the goods on their way")
                .isNotEmpty();
    }
}
