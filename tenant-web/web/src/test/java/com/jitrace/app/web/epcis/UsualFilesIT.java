package com.jitrace.app.web.epcis;

import static com.jitrace.app.web.epcis.TestEpcis.APPLICATION;
import static com.jitrace.app.web.epcis.TestEpcis.aggregation;
import static com.jitrace.app.web.epcis.TestEpcis.at;
import static com.jitrace.app.web.epcis.TestEpcis.counts;
import static com.jitrace.app.web.epcis.TestEpcis.document;
import static com.jitrace.app.web.epcis.TestEpcis.epc;
import static com.jitrace.app.web.epcis.TestEpcis.faults;
import static com.jitrace.app.web.epcis.TestEpcis.newSscc;
import static com.jitrace.app.web.epcis.TestEpcis.retryWaiting;
import static com.jitrace.app.web.epcis.TestEpcis.shipping;
import static com.jitrace.app.web.epcis.TestEpcis.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.capture.HandlingOpenEvents;
import com.jitrace.app.exchange.epcis.format.DocumentLimits;
import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.EventHash;
import com.jitrace.app.exchange.epcis.format.KeptEvent;
import com.jitrace.app.exchange.epcis.store.EventStore;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.governance.tier.Preset;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.Json;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that lines, packers and wholesalers really send. */
class UsualFilesIT {
    private static final TestBrand BRAND = TestBrand.fresh("Tablets");
    private static final TestPartner WORKS = BRAND.newPartner("Packer");
    private static final TestPartner DEALER = BRAND.newPartner("Wholesaler");
    private static final TestEpcis MAKER = new TestEpcis(BRAND.admin);
    private static final TestEpcis PACKER = new TestEpcis(WORKS.supplier);
    private static final TestEpcis SELLER = new TestEpcis(DEALER.distributor);
    private static final String PLANT = "https://id.gs1.org/414/4012345000115";
    private static final String LINE = "https://id.gs1.org/414/4012345000122";
    private static final String DEPOT = "https://id.gs1.org/414/4006381000017";
    private static final Batch TABLETS = BRAND.issued(BRAND.product("Tablets"), 100);
    private static final AtomicInteger USED = new AtomicInteger();

    private final int one = USED.getAndAdd(2);
    private final String first = epc(TABLETS, one);
    private final String second = epc(TABLETS, one + 1);
    private final String box = newSscc();

    @BeforeAll
    static void listPartners() {
        WORKS.authorise(TestPartner.scope(Preset.CONTRACT_MANUFACTURER.acts().toArray(String[]::new)));
        DEALER.authorise(TestPartner.scope("receive", "ship", "pack", "unpack", "sell", "return"));
        BRAND.admin
                .csv(
                        "sites/imports",
                        "name,kind,region,gln,partner",
                        "Plant,warehouse,DE-BW,4012345000115,",
                        "Line,warehouse,DE-BY,4012345000122," + WORKS.party,
                        "Depot,warehouse,DE-HH,4006381000017," + DEALER.party)
                .expect(200);
        APPLICATION.the(Databases.class).of(BRAND.organisation.id(), session -> {
            Sql.of(
                            "INSERT INTO partner_addressee (party_id, sees_party_id, created_at) VALUES (?, ?, 0)",
                            WORKS.party,
                            DEALER.party)
                    .execute(session);
            return true;
        });
    }

    private static String sgtin(String gtin, int indicator, String serial) {
        return "urn:epc:id:sgtin:" + gtin.substring(1, 8) + "." + indicator + gtin.substring(8, 13) + "." + serial;
    }

    private static JsonObjectBuilder made(String lot, String expires, String... epcs) {
        return step("commissioning", epcs)
                .add(
                        "ilmd",
                        JsonFactory.object().add("cbvmda:lotNumber", lot).add("cbvmda:itemExpirationDate", expires));
    }

    private static JsonObjectBuilder declaredWrong(JsonObject event) {
        return Json.createObjectBuilder(event)
                .add("errorDeclaration", JsonFactory.object().add("declarationTime", "2031-01-01T00:00:00Z"));
    }

    private static long tasks(TestOrganisation organisation, Role role) {
        return organisation.as(role, APPLICATION.the(HandlingOpenEvents.class)::countTasks);
    }

    private static JsonObject handle(TestEpcis person, JsonObject job, String action) {
        return person.ended(
                person.client().send("POST", "/epcis/capture/" + job.getString("captureID") + "/" + action));
    }

    private static ItemState stateOf(String ref, int index) {
        return APPLICATION
                .the(Databases.class)
                .read(
                        BRAND.organisation.id(),
                        session -> APPLICATION.the(ReadModel.class).state(session, ref, index));
    }

    private long underWay() {
        return IntStream.of(one, one + 1)
                .filter(index -> !stateOf(TABLETS.ref(), index).addressee().isEmpty())
                .count();
    }

    /** P is the packer's file, R the wholesaler's receipt and S its sale. */
    @ParameterizedTest
    @ValueSource(strings = {"PRSPRS", "PSR", "RPS", "RSP", "SPR", "SRSRPP"})
    void aPackersOwnSerialsEndTheSameInAnyOrder(String order) {
        String gtin = BRAND.gtin("Syrup " + order);
        boolean random = order.length() > 3 || order.startsWith("R");
        BRAND.admin
                .post(
                        "adoptions/permits",
                        Body.of("gtin", gtin).and("random", random).and("partnerSerials", 8))
                .expect(200);
        List<String> serials = IntStream.range(0, 8)
                .mapToObj(index -> random ? EventHash.sha256(order + index).substring(0, 16) : "100" + index)
                .toList();
        String[] items = serials.stream().map(serial -> sgtin(gtin, 0, serial)).toArray(String[]::new);
        Map<Character, String> files = Map.of(
                'P',
                packersFile(gtin, order, items),
                'R',
                document(at(DEPOT, step("receiving", box))),
                'S',
                document(at(DEPOT, step("retail_selling", items[0], sgtin(gtin, 1, "B3")))));
        List<Supplier<JsonObject>> jobs = new ArrayList<>();
        order.chars().forEach(file -> {
            TestEpcis sender = file == 'P' ? PACKER : SELLER;
            JsonObject job = sender.captured(Objects.requireNonNull(files.get((char) file)));
            jobs.add(() -> sender.current(job));
        });
        retryWaiting();

        assertThat(jobs)
                .allSatisfy(
                        job -> assertThat(job.get().getJsonArray("warnings")).isEmpty());
        List<JsonObject> adoptions = BRAND.admin.list("adoptions").stream()
                .filter(row -> row.getString("gtin").equals(gtin))
                .toList();
        assertThat(adoptions).extracting(row -> row.getInt("count")).containsExactly(8);
        assertThat(IntStream.range(0, 8)
                        .mapToObj(index -> stateOf(adoptions.getFirst().getString("batch"), index)))
                .allMatch(state -> state.custodian().equals(DEALER.party)
                        && state.addressee().isEmpty())
                .extracting(ItemState::status)
                .containsExactly("sold", "released", "released", "released", "released", "released", "sold", "sold");
        BRAND.approved("recalls", Body.of("lot", order).and("reason", "Glass").and("remedy", "Return it"));
        assertThat(serials)
                .allSatisfy(serial -> assertThat(ApiClient.VISITOR
                                .get("items/" + gtin + "/" + serial)
                                .text())
                        .contains(random ? "\"RECALLED\"" : "\"subject\":\"" + order));
        assertThat(DEALER.distributor
                        .post("sales", Body.codes(items[1]).in("DE-HH"))
                        .faults())
                .containsExactly(BlockReason.RECALLED.code());
    }

    /** Four bundles of two in two cases on one pallet. */
    private String packersFile(String gtin, String lot, String[] items) {
        List<JsonObjectBuilder> events = new ArrayList<>(
                List.of(made(lot, "2099-01-31", List.of(items).reversed().toArray(String[]::new))));
        for (int bundle = 0; bundle < 4; bundle++) {
            events.add(step("commissioning", sgtin(gtin, 1, "B" + bundle)));
            events.add(aggregation("ADD", sgtin(gtin, 1, "B" + bundle), items[2 * bundle], items[2 * bundle + 1]));
        }
        events.add(aggregation("ADD", sgtin(gtin, 2, "c"), sgtin(gtin, 1, "B0"), sgtin(gtin, 1, "B1")));
        events.add(aggregation("ADD", sgtin(gtin, 2, "C"), sgtin(gtin, 1, "B2"), sgtin(gtin, 1, "B3")));
        events.add(aggregation("ADD", box, sgtin(gtin, 2, "c"), sgtin(gtin, 2, "C")));
        events.add(shipping(DEPOT, box));
        return document(events.stream().map(event -> at(LINE, event).build()).toList());
    }

    @Test
    void aRefusedFileIsATaskAndRunsAgainOnceTheBrandHasMendedTheCause() {
        String gtin = BRAND.gtin("Drops");
        JsonObject job = PACKER.ended(PACKER.post(
                document(step("commissioning", sgtin(gtin, 0, "1"), sgtin(gtin, 0, "2")), step("inspecting", box))));
        assertThat(faults(job, "errors")).containsExactly("1 epcis.code-not-issued");
        assertThat(tasks(WORKS.organisation, Role.SUPPLIER)).isOne();

        BRAND.admin
                .post("adoptions/permits", Body.of("gtin", gtin).and("partnerSerials", 1))
                .expect(200);
        assertThat(faults(handle(PACKER, job, "runs"), "errors")).containsExactly("1 serials.partner-limit");

        BRAND.admin
                .post(
                        "adoptions/permits",
                        Body.of("gtin", gtin).and("partnerSerials", 2).and("random", true))
                .expect(200);
        JsonObject done = handle(PACKER, job, "runs");
        assertThat(counts(done)).isEqualTo("moved 1, waiting 0, stored 1");
        assertThat(faults(done, "warnings")).containsExactly("0 serials.not-random");
        assertThat(faults(done, "notes")).containsExactly("2 epcis.stored.no-step");
        assertThat(tasks(WORKS.organisation, Role.SUPPLIER)).isZero();
    }

    @Test
    void aCaseWithAnSgtinIsShippedAndCanBeScanned() {
        String carton = sgtin(TABLETS.gtin(), 1, "K-" + one);
        JsonObject job = MAKER.captured(
                step("commissioning", first, second),
                step("commissioning", carton),
                aggregation("ADD", carton, first, second),
                shipping(DEPOT, carton));
        assertThat(counts(job)).isEqualTo("moved 3, waiting 0, stored 1");
        assertThat(underWay()).isEqualTo(2);

        DEALER.distributor.record(
                "receipts", Body.codes("]d201" + Epc.part(Epc.canonical(carton), "01") + "21K-" + one));
        assertThat(SELLER.steps("MATCH_epc=" + carton)).containsExactly("shipping", "receiving");
    }

    @Test
    void theBrandSendsItsPackersFileUnlessThePackerHas() {
        assertThat(counts(MAKER.captured(
                        at(LINE, step("commissioning", first)), at(LINE, aggregation("ADD", box, first)))))
                .isEqualTo("moved 2, waiting 0, stored 0");
        assertThat(TABLETS.verdict(one).toString()).contains("\"pack\"", "DE-BY");

        String file = document(at(LINE, step("commissioning", second)));
        PACKER.captured(file);
        assertThat(faults(MAKER.captured(file), "warnings")).containsExactly("1 epcis.other-party");
    }

    @Test
    void rejectsAndSamplesCannotBeSold() {
        PACKER.captured(
                step("commissioning", first, second),
                step("decommissioning", first).add("action", "DELETE"),
                step("sampling", second));

        assertThat(List.of(TABLETS.state(one), TABLETS.state(one + 1))).containsOnly("CANCELLED");
    }

    @Test
    void aDeclarationTakesBackOneOfTwoShipmentsAndAPacking() {
        JsonObject wrong = shipping(DEPOT, first).build();
        MAKER.captured(document(List.of(
                step("commissioning", first, second).build(),
                wrong,
                shipping(DEPOT, second).build())));
        MAKER.captured(declaredWrong(wrong));
        assertThat(underWay()).isOne();

        JsonObject packing = aggregation("ADD", box, first).build();
        MAKER.captured(document(List.of(packing)));
        MAKER.captured(declaredWrong(packing));
        assertThat(TABLETS.acts(one)).endsWith("correct", "pack", "unpack");
    }

    @Test
    void anEventThatIsDeclaredWrongWhileItWaitsOrBeforeItComesMovesNothing() {
        JsonObject early = shipping(DEPOT, first).build();
        JsonObject late = shipping(DEPOT, second).build();
        JsonObject waiting = MAKER.captured(document(List.of(early)));
        MAKER.captured(declaredWrong(early), declaredWrong(late));
        MAKER.captured(document(List.of(step("commissioning", first, second).build(), late)));

        assertThat(underWay()).isZero();
        assertThat(counts(MAKER.current(waiting))).isEqualTo("moved 0, waiting 0, stored 1");
    }

    @Test
    void aSecondExpiryOfALotIsRefused() {
        MAKER.captured(made("E" + one, "2098-06-30", first));

        assertThat(MAKER.errors(made("E" + one, "2099-06-30", second))).containsExactly("1 capture.other-day");
        assertThat(TABLETS.verdict(one).getJsonObject("lot").getString("expires"))
                .isEqualTo("2098-06-30");
    }

    @Test
    void anAggregationShipsAndReceives() {
        JsonObjectBuilder shipment = aggregation("ADD", box, first, second)
                .add("bizStep", "shipping")
                .add("destinationList", shipping(DEPOT).build().get("destinationList"));
        assertThat(counts(MAKER.captured(step("commissioning", first, second), shipment, shipping(DEPOT, box))))
                .isEqualTo("moved 2, waiting 0, stored 1");
        SELLER.captured(at(DEPOT, aggregation("OBSERVE", box, first, second).add("bizStep", "receiving")));

        assertThat(TABLETS.acts(one)).endsWith("pack", "ship", "receive");
    }

    @Test
    void unsoldGoodsComeBackEvenIfTheirReceiptIsSentFirst() {
        MAKER.captured(step("commissioning", first), shipping(DEPOT, first));
        SELLER.captured(step("receiving", first));
        MAKER.captured(at(PLANT, step("receiving", first)).add("disposition", "returned"));
        SELLER.captured(shipping(PLANT, first).add("disposition", "returned"));
        retryWaiting();

        assertThat(TABLETS.acts(one)).endsWith("receive", "ship", "receive");
    }

    @Test
    void aShipmentWaitsUntilItsWholePalletIsPacked() {
        String other = newSscc();
        String pallet = newSscc();
        JsonObject shipment = MAKER.captured(shipping(DEPOT, pallet));
        MAKER.captured(aggregation("ADD", pallet, box, other));
        MAKER.captured(step("commissioning", first, second), aggregation("ADD", box, first));
        assertThat(faults(MAKER.current(shipment), "warnings")).containsExactly("1 epcis.unknown-unit");
        assertThat(underWay()).isZero();

        MAKER.captured(aggregation("ADD", other, second));
        assertThat(counts(MAKER.current(shipment))).isEqualTo("moved 1, waiting 0, stored 0");
        assertThat(underWay()).isEqualTo(2);
    }

    @Test
    void knownGoodsMoveAtOnceAndAnUnknownCaseFollows() {
        JsonObject job = MAKER.captured(step("commissioning", first, second), shipping(DEPOT, first, box));
        assertThat(underWay()).isOne();

        MAKER.captured(aggregation("ADD", box, second));
        assertThat(underWay()).isEqualTo(2);
        assertThat(counts(MAKER.current(job))).isEqualTo("moved 2, waiting 0, stored 0");
    }

    @Test
    void aDespatchKeepsBothOrders() {
        JsonArrayBuilder papers = JsonFactory.array();
        Stream.of("po PO%2F71", "po PO%2F72", "desadv D" + one)
                .map(paper -> paper.split(" ", 2))
                .forEach(paper -> papers.add(JsonFactory.object()
                        .add("type", paper[0])
                        .add("bizTransaction", "urn:epcglobal:cbv:bt:4006381000017:" + paper[1])));
        MAKER.captured(step("commissioning", first), shipping(DEPOT, first).add("bizTransactionList", papers));

        assertThat(BRAND.admin.get("despatches?number=D" + one).text()).contains("[\"PO/71\",\"PO/72\"]");
    }

    @Test
    void aVoidedShipmentIsTakenBackUntilItIsReceived() {
        PACKER.captured(
                step("commissioning", first, second), aggregation("ADD", box, first), shipping(DEPOT, box, second));
        assertThat(faults(PACKER.captured(step("void_shipping", box)), "warnings"))
                .isEmpty();
        assertThat(underWay()).isOne();

        SELLER.captured(step("receiving", second));
        JsonObject tooLate = PACKER.captured(step("void_shipping", second));
        assertThat(faults(tooLate, "warnings")).containsExactly("1 capture.moved-on");
        assertThat(faults(handle(PACKER, tooLate, "dismissals"), "notes")).containsExactly("1 epcis.stored.dismissed");
    }

    @Test
    void onlyTheShipmentToAnUnlistedCustomerWaitsAndCanBecomeASale() {
        String pharmacy = "urn:epc:id:pgln:4012345.99999";
        MAKER.captured(step("commissioning", first, second), shipping(DEPOT, first, second));
        JsonObject job = SELLER.captured(step("receiving", first, second), at(DEPOT, shipping(pharmacy, first)));
        assertThat(counts(job)).isEqualTo("moved 1, waiting 1, stored 0");
        assertThat(tasks(DEALER.organisation, Role.DISTRIBUTOR)).isOne();

        assertThat(counts(handle(SELLER, job, "sales"))).isEqualTo("moved 2, waiting 0, stored 0");
        SELLER.captured(at(DEPOT, shipping(pharmacy, second)));
        assertThat(List.of(TABLETS.state(one), TABLETS.state(one + 1))).containsOnly("SOLD");
        BRAND.admin
                .send("POST", "/epcis/capture/" + job.getString("captureID") + "/runs")
                .expect(404);
    }

    @Test
    void aLaterFieldOfVersion12IsKept() {
        String xml = """
                <e:EPCISDocument xmlns:e="urn:epcglobal:epcis:xsd:1" schemaVersion="1.2" creationDate="2020-01-01T00:00:00Z">
                <EPCISBody><EventList><ObjectEvent><eventTime>2020-01-01T00:00:00Z</eventTime><eventTimeZoneOffset>+01:00</eventTimeZoneOffset>
                <epcList><epc>%s</epc></epcList><action>OBSERVE</action><extension><extension><gate>4</gate></extension></extension>
                </ObjectEvent></EventList></EPCISBody></e:EPCISDocument>""".formatted(box);
        MAKER.ended(BRAND.admin.send("POST", "/epcis/capture", "text/xml", xml));

        assertThat(MAKER.events("MATCH_epc=" + box).getFirst().getString("epcis1:gate"))
                .isEqualTo("4");
    }

    @Test
    void aLotIsHashedAsDeclaredAndAnEventWithItsEarlierHashIsStillKnown() {
        String text = """
                {"@context":[{"cbvmda":"urn:epcglobal:cbv:mda:"}],"type":"ObjectEvent","eventTime":"2026-05-04T08:00:00Z","eventTimeZoneOffset":"+02:00",
                "action":"ADD","epcList":["https://a.example/gtin/09521234543213/ser/7"],"ilmd":{"cbvmda:lotNumber":"L7"}}""";
        String preHash =
                "eventType=ObjectEventeventTime=2026-05-04T08:00:00.000ZeventTimeZoneOffset=+02:00epcListepc=https://%saction=ADDilmd{urn:epcglobal:cbv:mda%s}lotNumber=L7";
        assertThat(EventHash.of(EpcisEvent.of(text)))
                .isEqualTo(EventHash.sha256(preHash.formatted("id.gs1.org/01/09521234543213/21/7", ":")));

        String earlier = EventHash.sha256(preHash.formatted("a.example/gtin/09521234543213/ser/7", ""));
        APPLICATION
                .the(Databases.class)
                .of(
                        BRAND.organisation.id(),
                        session -> new EventStore(session)
                                .append(
                                        List.of(new EventStore.NewEvent(
                                                new KeptEvent(text, EventHash.id(earlier), earlier, false), 0)),
                                        0));
        assertThat(MAKER.captured(text).getInt("repeated")).isOne();
    }

    @Test
    void theLimitsAreThoseOfTheManual() {
        MAKER.post("{\"a\":".repeat(32) + "1" + "}".repeat(32)).expect(400);
        MAKER.post("{\"a\":".repeat(33) + "1" + "}".repeat(33)).expect(413);
        BRAND.admin.stream(
                        "/epcis/capture",
                        "application/json",
                        () -> new ByteArrayInputStream(new byte[DocumentLimits.DOCUMENT_BYTES_MAX + 100]))
                .expect(413);
    }
}
