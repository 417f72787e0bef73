package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.epcis.TestEpcis.APPLICATION;
import static com.jitrace.app.web.epcis.TestEpcis.epc;
import static com.jitrace.app.web.epcis.TestEpcis.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Codes leave through EPCIS only for a reader whom two administrators have approved. */
class CodeReadersIT {
    private static final TestBrand BRAND = TestBrand.fresh("Readers");
    private static final ApiClient ADMIN = BRAND.admin;

    private final Batch tea = BRAND.released(BRAND.product("Tea"), 60);
    private final String ofTea = "MATCH_anyEPC=" + Epc.HOST + "/01/" + tea.gtin();

    private record Key(String id, ApiClient client) {
        static Key labelled(String label) {
            String secret = ADMIN.post(
                            "people/keys",
                            Body.of("label", label)
                                    .and("scopes", List.of("EXCHANGE"))
                                    .and("days", 30))
                    .expect(201)
                    .object()
                    .getString("key");
            String id = ADMIN.list("people/keys").stream()
                    .filter(key -> key.getString("label").equals(label))
                    .findFirst()
                    .orElseThrow()
                    .getString("id");
            return new Key(id, ApiClient.VISITOR.with("Authorization", "Bearer " + secret));
        }
    }

    private String eventsOfTea(ApiClient reader) {
        return new TestEpcis(reader).events(ofTea).toString();
    }

    private List<String> deliveriesOfTea() {
        return ADMIN.list("people/security-log?kind=CODES_DELIVERED&q=" + tea.ref()).stream()
                .map(JsonObject::toString)
                .toList();
    }

    @Test
    void anAdministratorAloneGetsQuantities() {
        assertThat(eventsOfTea(ADMIN))
                .contains("\"quantity\":60", "codesWithheld")
                .doesNotContain(tea.codes());
        assertThat(ADMIN.get("/epcis/epcs?perPage=1000").expect(200).text()).doesNotContain(tea.codes());
        assertThat(deliveriesOfTea()).isEmpty();
    }

    @Test
    void aCapturedEventHidesItsCodesWhereverItHasThem() {
        String sscc = TestEpcis.newSscc();
        String id = "urn:example:" + tea.ref();
        new TestEpcis(BRAND.user)
                .captured(
                        step("inspecting", epc(tea, 0), sscc).add("eventID", id).add("ex:label", epc(tea, 1)));

        for (String path :
                List.of("/epcis/events/" + id, "/epcis/events/" + id + "/proofs", "/epcis/events?EQ_eventID=" + id)) {
            assertThat(ADMIN.get(path).expect(200).text()).doesNotContain(tea.codes());
        }
        assertThat(ADMIN.with("Accept", "application/xml")
                        .get("/epcis/events/" + id)
                        .expect(200)
                        .text())
                .contains(sscc, "<quantity>1<")
                .doesNotContain(tea.codes());
        assertThat(ADMIN.get("/epcis/epcs?perPage=1000").text()).contains(sscc);
    }

    @Test
    void aRandomSerialIsAsSecretAsACode() {
        List<String> serials = List.of("Q7XK2M9ZP4WB8D", "H3VN6TRJ5YC1GF");
        Batch adopted = BRAND.adopted(BRAND.gtin("Adopted"), Body.of("random", true), serials);
        ADMIN.record("releases", adopted.all());

        assertThat(new TestEpcis(ADMIN).events("").toString())
                .contains(adopted.gtin())
                .doesNotContain(serials);
    }

    @Test
    void aQueryCannotSpellOutACode() {
        assertThat(ADMIN.get("/epcis/events?MATCH_epc=urn:epc:idpat:sgtin:4012345.012345." + tea.ref() + "*")
                        .problem(400))
                .isEqualTo("QUERY_PARAMETER");
    }

    @Test
    void anApprovedKeyGetsCodesAndEachDeliveryIsLoggedUnderItsName() {
        Key erp = Key.labelled("ERP " + tea.ref());
        String access = "people/keys/" + erp.id() + "/code-access";
        String approval = ADMIN.post(access, Body.EMPTY).expect(202).object().getString("approval");
        TestBrand.decide(ADMIN, approval).expect(403);
        assertThat(ADMIN.post(access, Body.EMPTY).expect(202).object().getString("approval"))
                .as("no second request waits")
                .isEqualTo(approval);
        assertThat(eventsOfTea(erp.client())).doesNotContain(tea.codes());

        BRAND.approve(approval);

        for (int query = 0; query < 3; query++) {
            assertThat(eventsOfTea(erp.client())).contains(tea.codes());
        }
        assertThat(deliveriesOfTea())
                .hasSize(3)
                .allMatch(entry -> entry.contains("ERP " + tea.ref()) && entry.contains("60 × " + tea.ref()));
        assertThat(eventsOfTea(ADMIN)).as("another key of the same person").doesNotContain(tea.codes());
        String successor = ADMIN.post("people/keys/" + erp.id() + "/rotations", Body.EMPTY)
                .object()
                .getString("key");
        ApiClient next = ApiClient.VISITOR.with("Authorization", "Bearer " + successor);
        assertThat(eventsOfTea(next)).contains(tea.codes());

        ADMIN.send("DELETE", access).expect(204);

        assertThat(eventsOfTea(next)).doesNotContain(tea.codes());
    }

    @Test
    void aSubscriptionReadsAsItsKeyAndKeepsItsAddress() {
        Key erp = Key.labelled("Subscriber " + tea.ref());
        String query = erp.client()
                .post(
                        "/epcis/queries",
                        Body.of("name", tea.ref()).and("query", Body.of("EQ_bizStep", List.of("retail_selling"))))
                .expect(201)
                .header("Location");
        try (TestReceiver receiver = new TestReceiver()) {
            String id = erp.client()
                    .post(
                            query + "/subscriptions",
                            Body.of("dest", receiver.url()).and("stream", true))
                    .expect(201)
                    .object()
                    .getString("subscriptionID");
            assertThat(sell(0, receiver)).contains("retail_selling").doesNotContain(tea.codes());

            BRAND.allowCodesInEpcis(erp.id());

            assertThat(sell(1, receiver)).contains(tea.code(1));
            assertThat(deliveriesOfTea()).singleElement().asString().contains("Subscriber");
            assertThat(BRAND.secondAdmin
                            .post("webhooks/" + id, Body.of("url", receiver.url() + "/other"))
                            .faults())
                    .containsExactly("webhook.address-fixed");
            ADMIN.send("DELETE", query).expect(204);
        }
    }

    private String sell(int item, TestReceiver receiver) {
        ADMIN.record("sales", tea.items(item, item).in("DE-HH"));
        APPLICATION.clock().move(Duration.ofSeconds(20));
        APPLICATION.upkeep();
        APPLICATION.settle();
        APPLICATION.sendWebhooks();
        return receiver.take().toString();
    }

    @Test
    void aPartnerLosesTheCodesOfEarlierEventsWithItsRight() {
        TestPartner dealer = BRAND.partner();
        String access = "tiers/" + dealer.party + "/code-access";
        BRAND.approve(ADMIN.post(access, Body.EMPTY).expect(202).object().getString("approval"));
        dealer.holds(tea.items(0, 1));
        assertThat(eventsOfTea(dealer.distributor)).contains(tea.code(0));
        assertThat(deliveriesOfTea())
                .singleElement()
                .asString()
                .contains(dealer.organisation.name(), "2 × " + tea.ref());

        ADMIN.send("DELETE", access).expect(204);

        assertThat(eventsOfTea(dealer.distributor)).contains("\"quantity\":2").doesNotContain(tea.codes());
    }
}
