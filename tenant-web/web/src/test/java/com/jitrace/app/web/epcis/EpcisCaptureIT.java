package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.epcis.TestEpcis.APPLICATION;
import static com.jitrace.app.web.epcis.TestEpcis.aggregation;
import static com.jitrace.app.web.epcis.TestEpcis.at;
import static com.jitrace.app.web.epcis.TestEpcis.document;
import static com.jitrace.app.web.epcis.TestEpcis.epc;
import static com.jitrace.app.web.epcis.TestEpcis.eventsOf;
import static com.jitrace.app.web.epcis.TestEpcis.faults;
import static com.jitrace.app.web.epcis.TestEpcis.newSscc;
import static com.jitrace.app.web.epcis.TestEpcis.settling;
import static com.jitrace.app.web.epcis.TestEpcis.shipping;
import static com.jitrace.app.web.epcis.TestEpcis.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.EpcisEventHash;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.OutboxSender;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What captured events do to goods. */
class EpcisCaptureIT {
    private static final TestBrand BRAND = TestBrand.fresh("Capturing");
    private static final TestPartner DEALER = BRAND.newPartner("Dealer");
    private static final TestEpcis MAKER = new TestEpcis(BRAND.admin);
    private static final TestEpcis SELLER = new TestEpcis(DEALER.distributor);
    private static final String FACTORY = "urn:epc:id:sgln:4012345.00011.7";
    private static final String SHOP = "https://id.gs1.org/414/4006381000017";

    private final Batch tea = BRAND.issued(BRAND.product("Tea"), 4);
    private final String first = epc(tea, 0);
    private final String second = epc(tea, 1);

    @BeforeAll
    static void listSites() {
        BRAND.allowCodesInEpcis();
        DEALER.authorise(TestPartner.scope("receive", "ship", "pack", "unpack", "sell", "return"));
        BRAND.admin
                .csv(
                        "sites/imports",
                        "name,kind,region,gln,partner",
                        "Factory,warehouse,DE-BY,4012345000115,",
                        "Shop,shop,DE-HB,4006381000017," + DEALER.party)
                .expect(200);
    }

    @Test
    void thePartnersOfOneBrandShareTheirStorage() {
        SELLER.ended(SELLER.post(document(step("inspecting", newSscc()))));
        TestEpcis sister = new TestEpcis(BRAND.newPartner("Sister").distributor);
        setStoredByDealer(100_000_000_000L);
        try {
            sister.post(document(step("inspecting", newSscc()))).expect(413);
            MAKER.ended(MAKER.post(document(step("inspecting", newSscc()))));
        } finally {
            setStoredByDealer(0);
        }
    }

    private static void setStoredByDealer(long characters) {
        TestSessions.inControlTransaction(session -> {
            Sql.of(
                            "UPDATE epcis_storage SET stored_characters = ? WHERE organisation_id = ? AND stored_characters > 0",
                            characters,
                            DEALER.organisation.id().value())
                    .execute(session);
            return true;
        });
    }

    @Test
    void goodsGoFromTheLineToTheBuyer() {
        String box = newSscc();
        String pallet = newSscc();
        String advice = document(
                at(FACTORY, step("commissioning", first, second))
                        .add(
                                "ilmd",
                                JsonFactory.read(
                                        "{\"cbvmda:lotNumber\":\"007\",\"cbvmda:itemExpirationDate\":\"2099-12-31\"}")),
                at(FACTORY, aggregation("ADD", box, first, second)),
                at(FACTORY, aggregation("ADD", pallet, box)),
                at(FACTORY, shipping(SHOP, pallet, box))
                        .add(
                                "bizTransactionList",
                                JsonFactory.array()
                                        .add(JsonFactory.object()
                                                .add("type", "po")
                                                .add("bizTransaction", "urn:epcglobal:cbv:bt:4006381000017:PO-7"))));
        assertThat(MAKER.captured(advice).getInt("moved")).isEqualTo(4);
        assertThat(SELLER.captured(advice).getInt("moved"))
                .as("the sender's steps are only noted")
                .isZero();
        SELLER.captured(
                at(SHOP, step("receiving", pallet)),
                aggregation("DELETE", pallet),
                at(SHOP, step("retail_selling", first, second)),
                at(SHOP, step("receiving", second)).add("disposition", "returned"));

        assertThat(tea.verdict(0).getJsonObject("sale").getString("region")).isEqualTo("DE-HB");
        assertThat(tea.acts(1)).containsSubsequence("release", "ship", "receive", "sell", "return");
        assertThat(SELLER.steps("EQ_bizTransaction_po=urn:jitrace:number:PO-7")).containsExactly("shipping");
        assertThat(BRAND.admin.get("lots").text()).contains("\"007\"", "2099-12-31");
        assertThat(MAKER.steps("MATCH_anyEPC=" + first + "|" + pallet))
                .as("its own events once, and the partner's as the chain tells them")
                .containsExactly(
                        "commissioning",
                        "AggregationEvent",
                        "AggregationEvent",
                        "shipping",
                        "receiving",
                        "unpacking",
                        "retail_selling");
        assertThat(MAKER.captured(advice).getInt("repeated")).isEqualTo(4);
    }

    @Test
    void aWrongLaterStepIsFoundBeforeTheFirstIsRecorded() {
        assertThat(MAKER.errors(
                        step("commissioning", first), step("receiving", second).add("disposition", "returned")))
                .containsExactly("2 capture.not-sold");
        assertThat(MAKER.errors(
                        step("commissioning", first),
                        shipping(SHOP, first),
                        at(FACTORY, step("retail_selling", first))))
                .containsExactly("3 epcis.order");
        assertThat(MAKER.errors(
                        step("commissioning", first),
                        step("shipping", first),
                        step("retail_selling", first),
                        step("inspecting", first + "X"),
                        step("commissioning", second).add("eventTime", "2999-01-01T00:00:00Z")))
                .containsExactly("2 epcis.destination", "3 epcis.place", "4 epcis.code-not-issued", "5 epcis.time");
        assertThat(SELLER.errors(step("commissioning", first))).containsExactly("1 epcis.not-allowed");
        assertThat(MAKER.events("MATCH_epc=" + first)).isEmpty();
        assertThat(tea.acts(0)).doesNotContain("release");
    }

    @Test
    void aReceiptIsNotRecordedWhenTheSaleBehindItIsNotAuthorised() {
        TestPartner carrier = BRAND.newPartner("Carrier");
        carrier.authorise(TestPartner.scope("receive"));
        MAKER.captured(step("commissioning", first), shipping(EpcisEvent.PARTY_URN + carrier.party, first));
        assertThat(new TestEpcis(carrier.distributor)
                        .errors(
                                step("receiving", first),
                                at(EpcisEvent.REGION_URN + "DE-HH", step("retail_selling", first))))
                .singleElement()
                .asString()
                .startsWith("2 ");
        assertThat(tea.acts(0)).doesNotContain("receive");
    }

    @Test
    void aStepThatIsCertifiedStaysWhenTheGoodsMoveAwayUnderTheCapture() throws InterruptedException {
        Reply accepted =
                MAKER.post(document(step("commissioning", first), shipping(SHOP, first), step("inspecting", first)));
        APPLICATION.advanceEpcis();
        BRAND.admin.post("sales", tea.items(0, 0).in("DE-BY")).expect(202);
        JsonObject job = MAKER.ended(accepted);
        assertThat(faults(job, "errors")).containsExactly("2 capture.sold");
        assertThat(faults(job, "warnings")).containsExactly("1 epcis.not-rolled-back");
        assertThat(MAKER.steps("MATCH_epc=" + first)).containsExactly("commissioning", "retail_selling");
    }

    @Test
    void whenTheChainRefusesJoinedStepsOnlyTheCauseIsLeftOut() throws InterruptedException {
        MAKER.captured(step("commissioning", first, second), shipping(SHOP, second));
        String submission = BRAND.admin
                .record("shipments", tea.items(0, 0).and("to", DEALER.party))
                .getJsonArray("submissions")
                .getFirst()
                .toString();
        Reply accepted = SELLER.proceeding().post(document(step("receiving", first), step("receiving", second)));
        APPLICATION.advanceEpcis();
        BRAND.admin
                .post("corrections", Body.of("submission", Long.parseLong(submission)))
                .expect(202);
        APPLICATION.the(OutboxSender.class).round(BRAND.organisation.id());
        APPLICATION.certify();
        assertThat(faults(SELLER.ended(accepted), "warnings")).containsExactly("1 capture.not-sent");
        assertThat(DEALER.distributor.get("submissions").text()).contains("REFUSED");
        assertThat(tea.acts(1)).endsWith("receive");
    }

    @Test
    void anErrorDeclarationTakesAShipmentBack() {
        JsonObject shipment = shipping(SHOP, first).build();
        MAKER.captured(document(List.of(step("commissioning", first).build(), shipment)));
        MAKER.captured(
                Json.createObjectBuilder(shipment)
                        .add(
                                "errorDeclaration",
                                JsonFactory.object()
                                        .add("declarationTime", "2031-01-01T00:00:00Z")
                                        .add("reason", "did_not_occur")),
                at(FACTORY, step("retail_selling", first)));
        assertThat(tea.verdict(0)).containsKey("sale");
        assertThat(MAKER.events("EQ_eventID=" + shipment.getString("eventID"))).hasSize(2);
        assertThat(MAKER.steps("EXISTS_errorDeclaration&MATCH_epc=" + first)).containsExactly("shipping");
        assertThat(MAKER.errors(Json.createObjectBuilder(shipment).add("bizStep", "loading")))
                .containsExactly("1 epcis.id-taken");
    }

    @Test
    void aSupplierReceivesPacksAndShips() {
        String box = newSscc();
        MAKER.captured(step("commissioning", first, second), shipping(SHOP, first, second));
        assertThat(new TestEpcis(DEALER.supplier)
                        .captured(
                                step("receiving", first, second),
                                aggregation("ADD", box, first),
                                aggregation("ADD", box, second),
                                shipping(FACTORY, box))
                        .getInt("moved"))
                .isEqualTo(4);
        assertThat(tea.acts(1)).endsWith("ship");
    }

    @Test
    void partsAreBuiltInTakenOutAndScrapped() {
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
        JsonObject job = MAKER.captured(
                step("commissioning", first),
                aggregation("ADD", first, epc(lids, 0)).add("type", "AssociationEvent"),
                aggregation("DELETE", first, epc(lids, 0)).add("type", "AssociationEvent"),
                step("destroying", epc(lids, 0)),
                step("holding", first).add("disposition", "recalled"));
        assertThat(job.getInt("moved")).isEqualTo(4);
        assertThat(faults(job, "warnings")).containsExactly("5 epcis.held");
        assertThat(lids.acts(0)).endsWith("destroy");
    }

    @Test
    void aBrandsOwnReportOfARecallOrTheftHoldsTheGoodsAndAPartnersDoesNot() {
        Batch jars = BRAND.released(BRAND.product("Jar"), 4);
        BRAND.admin.record("lots/assignments", jars.items(2, 2).and("lot", "J-2"));
        JsonObjectBuilder ofLot = step("holding")
                .add("disposition", "recalled")
                .add(
                        "quantityList",
                        Json.createArrayBuilder()
                                .add(Json.createObjectBuilder()
                                        .add("epcClass", "https://id.gs1.org/01/" + jars.gtin() + "/10/J-2")));

        MAKER.captured(
                step("holding", epc(jars, 0)).add("disposition", "recalled"),
                step("inspecting", epc(jars, 1)).add("disposition", "stolen"),
                ofLot);
        assertThat(faults(SELLER.captured(step("holding", epc(jars, 3)).add("disposition", "stolen")), "warnings"))
                .doesNotContain("1 epcis.held");

        assertThat(IntStream.range(0, 4).mapToObj(item -> jars.verdict(item).getString("assessment")))
                .containsExactly("WARNING", "WARNING", "WARNING", "CLEAR");
        assertThat(BRAND.admin.post("sales", jars.items(1, 1).in("DE-HH")).faults())
                .containsExactly("capture.on-hold");
    }

    @Test
    void aPartnersReportOfARecallTheftOrDamageAlertsTheBrand() {
        Batch cans = BRAND.released(BRAND.product("Can"), 4);
        BRAND.admin.record("lots/assignments", cans.items(3, 3).and("lot", "C-3"));

        SELLER.captured(
                step("holding", epc(cans, 0)).add("disposition", "stolen"),
                step("inspecting", epc(cans, 0), epc(cans, 1)).add("disposition", "stolen"),
                step("inspecting", epc(cans, 2)).add("disposition", "damaged"),
                step("inspecting", epc(cans, 3)).add("disposition", "active"),
                step("holding")
                        .add("disposition", "recalled")
                        .add(
                                "quantityList",
                                Json.createArrayBuilder()
                                        .add(Json.createObjectBuilder()
                                                .add("epcClass", "https://id.gs1.org/01/" + cans.gtin() + "/10/C-3"))));
        MAKER.captured(step("inspecting", epc(cans, 1)).add("disposition", "damaged"));

        List<JsonObject> alerts = BRAND.admin.list("alerts").stream()
                .filter(alert -> alert.getString("kind").equals("PARTNER_REPORT")
                        && alert.toString().contains(cans.product()))
                .toList();
        assertThat(alerts)
                .map(alert -> alert.getString("strength") + " " + alert.getInt("items"))
                .containsExactlyInAnyOrder("STRONG 2", "MEDIUM 1", "STRONG 0");
        assertThat(alerts).allMatch(alert -> alert.toString().contains(DEALER.party));
        assertThat(alerts)
                .filteredOn(alert -> alert.getInt("items") == 2)
                .allSatisfy(stolen -> assertThat(BRAND.admin
                                .get("alerts/" + stolen.get("id") + "/items")
                                .expect(200)
                                .text())
                        .contains(cans.ref(), "\"first\":0", "\"last\":1"));
    }

    @Test
    void aPartnersEventIsKeptWordForWordAndProvedAgainstTheChain() {
        String sent = document(
                        step("storing", first),
                        step("inspecting", "urn:example:茶")
                                .add("eventID", "ni:///a;b?c")
                                .add("ex:n", "NUMBER"))
                .replace("\"NUMBER\"", "1.50e0");
        assertThat(SELLER.captured(sent).getBoolean("committed")).isTrue();
        JsonObject proof = DEALER.distributor
                .list("/epcis/events/" + EpcisCall.encoded("ni:///a;b?c") + "/proofs")
                .getFirst();
        String body = proof.getString("body");
        assertThat(sent).contains(body.substring(body.indexOf("\"type\"")));
        Hash commitment = Hash.over(
                "jitrace/v1/open\n".getBytes(StandardCharsets.UTF_8),
                HexFormat.of().parseHex(proof.getString("salt")),
                ("{\"body\":\"" + EpcisEventHash.sha256(body) + "\",\"event\":\"" + proof.getString("hash") + "\"}")
                        .getBytes(StandardCharsets.UTF_8));
        Hash root = Hash.hex(JsonFactory.read(proof.getJsonObject("entry").getString("leaf"))
                .getJsonObject("body")
                .getString("doc"));
        assertThat(MerkleLogTree.includes(
                        root, 2, 1, MerkleLogTree.leafHash(commitment.bytes()), Hash.split(proof.getString("path"))))
                .isTrue();
    }

    @Test
    void oneEventIsAnsweredWhenItIsFinal() {
        Reply created = settling(CompletableFuture.supplyAsync(() -> BRAND.admin.post(
                        "/epcis/events",
                        step("commissioning", first).remove("eventID").build().toString())))
                .expect(201);
        assertThat(created.object().getString("eventID")).startsWith("ni:///sha-256;");
        assertThat(eventsOf(BRAND.admin.read(created.header("Location")))).containsExactly(created.object());
    }

    @Test
    void version12IsReadInItsOwnEncoding() {
        String xml = """
                <?xml version="1.0" encoding="UTF-16"?><!DOCTYPE project>
                <e:EPCISDocument xmlns:e="urn:epcglobal:epcis:xsd:1" xmlns:m="urn:epcglobal:cbv:mda"
                  schemaVersion="1.2" creationDate="2020-01-01T00:00:00Z"><EPCISBody><EventList><ObjectEvent>
                  <eventTime>2020-01-01T00:00:00Z</eventTime><eventTimeZoneOffset>+08:00</eventTimeZoneOffset>
                  <epcList><epc>urn:epc:id:sgtin:%s.%s%s.%s</epc></epcList><action>ADD</action>
                  <bizStep>urn:epcglobal:cbv:bizstep:commissioning</bizStep>
                  <extension><ilmd><m:lotNumber>春1</m:lotNumber></ilmd></extension>
                </ObjectEvent></EventList></EPCISBody></e:EPCISDocument>
                """.formatted(
                tea.gtin().substring(1, 8), tea.gtin().charAt(0), tea.gtin().substring(8, 13), tea.code(0));
        assertThat(MAKER.ended(BRAND.admin.upload("/epcis/capture", "text/xml", xml.getBytes(StandardCharsets.UTF_16)))
                        .getInt("moved"))
                .isOne();
        assertThat(BRAND.admin
                        .with("Accept", "application/xml")
                        .with("GS1-EPC-Format", "Always_GS1_Digital_Link")
                        .get("/epcis/epcs/" + EpcisCall.encoded(first) + "/events")
                        .text())
                .contains(first, "春1")
                .doesNotContain("<extension>");
    }

    @Test
    void aDocumentOfBadFormIsRefusedWithItsCause() {
        Map.of(
                        "",
                        "neither JSON nor XML",
                        "[]",
                        "must be an object",
                        "{\"a\":1,\"a\":2}",
                        "twice",
                        "<a/>",
                        "root must be",
                        document(step("flying", first)),
                        "/bizStep",
                        document(step("storing", first).add("no:x", 1)),
                        "not declared",
                        document(step("storing", first).add("eventTime", "2031-02-30T00:00:00Z")),
                        "/eventTime",
                        document(step("storing", first).add("parentID", first)),
                        "not allowed in this type")
                .forEach(
                        (text, cause) -> assertThat(MAKER.post(text).expect(400).text())
                                .contains("epcisException:ValidationException", cause));
        assertThat(BRAND.admin
                        .upload("/epcis/capture", "application/json", "{\"é\":1}".getBytes(StandardCharsets.ISO_8859_1))
                        .expect(400)
                        .text())
                .contains("UTF-8");
        MAKER.post("{\"a\":" + "[".repeat(40)).expect(413);
        BRAND.admin.csv("/epcis/capture", "a").expect(415);
        MAKER.captured("\ufeff" + document(step("storing", first)));
    }

    @Test
    void aCaptureMovesNothingOnceItsSenderIsDisabled() {
        SignedInUser person = BRAND.organisation.anotherPerson(Role.BRAND_USER);
        Reply accepted = new TestEpcis(ApiClient.of(person)).post(document(step("commissioning", first)));
        BRAND.admin.post("people/" + person.accountId() + "/disablings", Body.EMPTY);
        assertThat(faults(MAKER.ended(accepted), "errors")).containsExactly("1 epcis.not-allowed");
    }
}
