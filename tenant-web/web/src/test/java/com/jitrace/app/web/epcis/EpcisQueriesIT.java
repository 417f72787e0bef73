package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.epcis.TestEpcis.APPLICATION;
import static com.jitrace.app.web.epcis.TestEpcis.at;
import static com.jitrace.app.web.epcis.TestEpcis.document;
import static com.jitrace.app.web.epcis.TestEpcis.epc;
import static com.jitrace.app.web.epcis.TestEpcis.eventsOf;
import static com.jitrace.app.web.epcis.TestEpcis.shipping;
import static com.jitrace.app.web.epcis.TestEpcis.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisDocumentWriter;
import com.jitrace.app.exchange.epcis.format.EpcisSyntax;
import com.jitrace.app.exchange.epcis.query.NewEpcisEventFinder;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Queries, the console's records as events, subscriptions, and who may have them. */
@Tag("deep-rest")
class EpcisQueriesIT {
    private static final TestBrand BRAND = TestBrand.fresh("Asked");
    private static final ApiClient ADMIN = BRAND.admin;
    private static final TestEpcis MAKER = new TestEpcis(ADMIN);
    private static final String OLD = "LT_eventTime=2002-01-01T00:00:00Z&";

    @BeforeAll
    static void captureOldEvents() {
        BRAND.allowCodesInEpcis();
        MAKER.captured(
                at("urn:epc:id:sgln:0614141.00777.5", step("loading", "urn:epc:id:sgtin:0614141.107346.1"))
                        .add("eventTime", "2001-03-01T00:00:00Z")
                        .add("ex:box", JsonFactory.object().add("ex:weight", 7.5)),
                shipping("urn:epc:id:pgln:0614141.00777", "urn:epc:id:sgtin:0614141.107346.12")
                        .add("eventTime", "2001-01-01T08:00:00+08:00")
                        .add("ex:note", "50%"),
                step("storing")
                        .add("eventTime", "2001-02-01T00:00:00Z")
                        .addAll(Json.createObjectBuilder(JsonFactory.read("""
                {"quantityList": [{"epcClass": "urn:epc:class:lgtin:0614141.107346.L1", "quantity": 20}],
                 "sensorElementList": [{"sensorReport": [{"type": "Temperature", "value": 9, "uom": "CEL"}]}]}"""))));
    }

    @ParameterizedTest
    @CsvSource({
        "perPage=1, shipping storing loading",
        "orderBy=eventTime&perPage=1&eventCountLimit=2, loading storing",
        "orderBy=recordTime&orderDirection=ASC&perPage=2, loading shipping storing",
        "GE_eventTime=2001-02-01T01:00:00+01:00, storing loading",
        "LT_recordTime=2002-01-01T00:00:00Z, ''",
        "EQ_bizStep=urn:epcglobal:cbv:bizstep:loading|storing, storing loading",
        "eventType=AggregationEvent, ''",
        "MATCH_epc=https://id.gs1.org/01/10614141073464/21/1, loading",
        "MATCH_epc=urn:epc:idpat:sgtin:0614141.107346.*, shipping loading",
        "MATCH_anyEPC=urn:epc:idpat:sgtin:0614141.*.*, shipping loading",
        "MATCH_epc=urn:epc:idpat:sgtin:0614142.*.*, ''",
        "MATCH_parentID=urn:epc:id:sgtin:0614141.107346.1, ''",
        "MATCH_epcClass=urn:epc:idpat:sgtin:0614141.107346.*&EQ_quantity=20.0, storing",
        "WD_readPoint=urn:epc:id:sgln:0614141.00777.0, loading",
        "EQ_readPoint=urn:epc:id:sgln:0614141.00777.0, ''",
        "EQ_destination_owning_party=https://id.gs1.org/417/0614141007776, shipping",
        "EQ_type=gs1:Temperature&GT_value_CEL=8, storing",
        "GT_value_FAH=8, ''",
        "EQ_https://example.org/ns/%23note=50%25, shipping",
        "LT_INNER_ex:weight=10, loading",
        "EXISTS_ex:box, loading"
    })
    void aQueryFindsItsEvents(String query, String steps) {
        assertThat(String.join(" ", MAKER.steps(OLD + query))).isEqualTo(steps);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "colour=red",
                "EQ_colour=red",
                "GE_eventTime=today",
                "EQ_action=GO",
                "eventType=ObjectEvnt",
                "perPage=0",
                "nextPageToken=x",
                "GT_quantity=x"
            })
    void aWrongParameterIsNamed(String query) {
        assertThat(ADMIN.get("/epcis/events?" + query).problem(400)).isEqualTo("QUERY_PARAMETER");
    }

    @Test
    void theServerSaysWhatItHasAndServes() {
        assertThat(ADMIN.get("/epcis/bizSteps").text()).contains("loading", "storing");
        assertThat(ADMIN.get("/epcis/readPoints").text()).contains("https://id.gs1.org/414/0614141007776/254/5");
        assertThat(ADMIN.send("OPTIONS", "/epcis/capture").expect(204).header("GS1-EPCIS-Capture-Limit"))
                .isEqualTo("10000");
        ADMIN.get("/epcis/events?maxEventCount=3&" + OLD).expect(200);
        ADMIN.get("/epcis/events?maxEventCount=2&" + OLD).expect(413);
        ADMIN.with("GS1-EPCIS-Max", "1.2").get("/epcis/events").expect(406);
        ADMIN.send("DELETE", "/epcis/events").expect(405);
    }

    @Test
    void recordsOfTheConsoleAreValidEvents() {
        Batch tea = BRAND.released(BRAND.product("Tea"), 10_001);
        TestPartner dealer = BRAND.partner();
        dealer.holds(tea.items(0, 1));
        dealer.distributor.record("sales", tea.items(0, 0).in("DE-HH"));
        Batch lids = BRAND.released(BRAND.product("Lid"), 1);
        BRAND.admin
                .post(
                        "assemblies/bills/" + tea.product(),
                        Body.of(
                                "lines",
                                List.of(Body.of("part", lids.product())
                                        .and("quantity", 1)
                                        .and("tracing", "PIECE"))))
                .expect(201);
        Body bench = Body.of("item", tea.code(5)).and("parts", List.of(lids.code(0)));
        ADMIN.record("assemblies", bench);
        ADMIN.record("assemblies/removals", bench);
        ADMIN.record("packings", lids.all());
        ADMIN.record(
                "assemblies/stock",
                Body.of("flow", "IN")
                        .and("quantity", 30)
                        .and("product", lids.product())
                        .and("label", "L 1"));
        BRAND.approved(
                "recalls",
                Body.of("product", lids.product()).and("reason", "It leaks").and("remedy", "Send it back"));
        BRAND.approved("recalls/lifts", Body.of("product", lids.product()));

        assertThat(MAKER.steps("MATCH_epc=" + epc(lids, 0)))
                .containsExactly("commissioning", "assembling", "disassembling", "packing");
        assertThat(MAKER.steps("MATCH_epcClass=" + Epc.HOST + "/01/" + lids.gtin()))
                .containsExactly("commissioning", "holding", "urn:jitrace:step:lift");
        assertThat(MAKER.steps("MATCH_epc=" + epc(tea, 0)))
                .containsExactly("commissioning", "shipping", "receiving", "retail_selling");
        assertThat(MAKER.events("MATCH_epc=" + epc(tea, 9_000)))
                .singleElement()
                .asString()
                .contains("\"quantity\":10001");
        assertThat(new TestEpcis(dealer.distributor).steps("MATCH_epc=" + epc(tea, 1) + "|" + epc(tea, 2)))
                .containsExactly("shipping", "receiving");
        List<JsonObject> all = MAKER.events("");
        BRAND.assertRebuildsTheSame();
        for (EpcisSyntax syntax : EpcisSyntax.values()) {
            String export = new EpcisDocumentWriter(
                            syntax, false, APPLICATION.clock().millis())
                    .document(APPLICATION
                            .the(NewEpcisEventFinder.class)
                            .after(
                                    BRAND.organisation.id(),
                                    ADMIN.list("people/keys").getFirst().getString("id"),
                                    0,
                                    Map.of())
                            .events());
            assertThat(MAKER.captured(export).getInt("repeated")).isEqualTo(all.size());
        }
        assertThat(MAKER.events("")).isEqualTo(all);
    }

    @Test
    void nobodyElseGetsEventsCapturesOrQueries() {
        String event = "/epcis/events/" + MAKER.events(OLD).getFirst().getString("eventID");
        String capture =
                "/epcis/capture/" + ADMIN.list("/epcis/capture").getFirst().getString("captureID");
        String query = save("private", "loading");
        for (String path :
                List.of(event, event + "/proofs", capture, query, query + "/events", query + "/subscriptions")) {
            ADMIN.get(path).expect(200);
            BRAND.partner().distributor.get(path).expect(404);
            BRAND.clerk.get(path).expect(403);
            ApiClient.VISITOR.get(path).expect(401);
        }
        assertThat(new TestEpcis(BRAND.partner().distributor).events(OLD)).isEmpty();
        BRAND.user.post(query + "/subscriptions", "{}").expect(403);
        List.of("/epcis/events", "/epcis/epcs", query + "/events")
                .forEach(path -> BRAND.user.get(path).expect(403));
        new TestEpcis(BRAND.clerk).post(document(step("storing"))).expect(403);
    }

    private static String save(String name, String step) {
        return ADMIN.post("/epcis/queries", "{\"name\":\"" + name + "\",\"query\":{\"EQ_bizStep\":[\"" + step + "\"]}}")
                .expect(201)
                .header("Location");
    }

    @Test
    void aSubscriberGetsEachNewEventOnceAndSigned() throws GeneralSecurityException {
        String query = save("sales", "retail_selling");
        Batch tea = BRAND.released(BRAND.product("Subscribed tea"), 1);
        MAKER.captured(step("retail_selling", "urn:example:before"));
        try (TestReceiver receiver = new TestReceiver()) {
            String subscription = ADMIN.post(
                            query + "/subscriptions",
                            Body.of("dest", receiver.url()).and("stream", true).and("signatureToken", "token"))
                    .expect(201)
                    .header("Location");
            MAKER.captured(step("retail_selling", "urn:example:wanted"), step("storing", "urn:example:other"));
            List<TestReceiver.Call> calls = after(Duration.ZERO, receiver);
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec("token".getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
            assertThat(calls).singleElement().satisfies(call -> {
                assertThat(eventsOf(JsonFactory.read(call.body())))
                        .singleElement()
                        .asString()
                        .contains("urn:example:wanted");
                assertThat(call.header("gs1-signature"))
                        .isEqualTo(
                                HexFormat.of().formatHex(mac.doFinal(call.body().getBytes(StandardCharsets.UTF_8))));
            });
            ADMIN.record("sales", tea.all().in("DE-HH"));
            assertThat(after(Duration.ofSeconds(20), receiver))
                    .singleElement()
                    .asString()
                    .contains(tea.code(0))
                    .doesNotContain("wanted");
            assertThat(ADMIN.read(subscription)).doesNotContainKeys("secret", "signatureToken");
            ADMIN.send("DELETE", query).expect(204);
            MAKER.captured(step("retail_selling", "urn:example:later"));
            assertThat(after(Duration.ofSeconds(20), receiver)).isEmpty();
            ADMIN.get(subscription).expect(404);
        }
    }

    @Test
    void aCursorThatARestoreSetsBackGivesNoMessageIdTwice() {
        String query = save("repairs", "repairing");
        try (TestReceiver receiver = new TestReceiver()) {
            String subscription = ADMIN.post(
                            query + "/subscriptions",
                            Body.of("dest", receiver.url()).and("stream", true))
                    .expect(201)
                    .header("Location");
            MAKER.captured(step("repairing", "urn:example:repaired"));
            List<TestReceiver.Call> calls = new ArrayList<>(after(Duration.ZERO, receiver));
            TestSessions.inTransaction(BRAND.organisation.id(), session -> {
                Sql.of("UPDATE epcis_subscription SET last_event = last_event - 1 WHERE query_name = 'repairs'")
                        .execute(session);
                return true;
            });
            calls.addAll(after(Duration.ofSeconds(20), receiver));

            assertThat(calls).map(call -> call.header("webhook-id")).hasSize(2).doesNotHaveDuplicates();
            ADMIN.send("DELETE", subscription).expect(204);
        }
    }

    @Test
    void aScheduledSubscriberHearsAtItsTimes() {
        String subscriptions = save("samples", "sampling") + "/subscriptions";
        int minute = APPLICATION
                .clock()
                .instant()
                .atZone(ZoneOffset.UTC)
                .plusMinutes(5)
                .getMinute();
        try (TestReceiver receiver = new TestReceiver()) {
            Body request = Body.of("dest", receiver.url()).and("reportIfEmpty", true);
            ADMIN.post(
                            subscriptions,
                            request.and("schedule", Body.of("month", "2").and("dayOfMonth", "[30-31]")))
                    .expect(400);
            ADMIN.post(subscriptions, Body.of("dest", "no address").and("stream", true))
                    .expect(400);
            String subscription = ADMIN.post(
                            subscriptions, request.and("schedule", Body.of("minute", String.valueOf(minute))))
                    .expect(201)
                    .header("Location");
            MAKER.captured(step("sampling", "urn:example:sample"));
            assertThat(after(Duration.ofMinutes(1), receiver)).isEmpty();
            assertThat(after(Duration.ofMinutes(5), receiver))
                    .singleElement()
                    .asString()
                    .contains("urn:example:sample");
            assertThat(after(Duration.ofHours(1), receiver))
                    .singleElement()
                    .asString()
                    .contains("\"eventList\":[]");
            ADMIN.send("DELETE", subscription).expect(204);
        }
    }

    private static List<TestReceiver.Call> after(Duration time, TestReceiver receiver) {
        APPLICATION.clock().move(time);
        APPLICATION.upkeep();
        APPLICATION.settle();
        APPLICATION.sendWebhooks();
        return receiver.take();
    }
}
