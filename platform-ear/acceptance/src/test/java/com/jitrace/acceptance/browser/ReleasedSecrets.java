package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.Release.code;
import static com.jitrace.acceptance.browser.Release.rows;
import static com.jitrace.acceptance.browser.Release.text;
import static com.jitrace.acceptance.browser.Release.texts;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.jitrace.launcher.process.Deadline;
import java.io.IOException;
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
        assertThat(Deadline.await(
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

    void thePartnerOfATierSignsIn(ReleasedAccounts accounts) throws IOException, GeneralSecurityException {
        JsonObject partner = owners.getAsJsonObject("tierPartner");
        var session = accounts.signIn(text(partner, "user"), text(partner, "password"));
        assertThat(session.json("/api/v1/partnerships").toString())
                .as("without accepting anything")
                .contains("ACTIVE")
                .doesNotContain("OFFERED");
        JsonObject stock = session.json("/api/v1/stock").getAsJsonObject();
        assertThat(stock.getAsJsonArray("incoming")).as("the pallet on its way").isNotEmpty();
    }
}
