package com.jitrace.app.web.epcis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.recall.RecallAnswerService;
import com.jitrace.app.supply.recall.RecallProgress;
import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.rules.TestSize;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What brands and partners can and cannot do to each other. */
class PartnershipsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Rivals RIVALS = new Rivals();
    private static final TestBrand BRAND = RIVALS.first;
    private static final ApiClient ADMIN = BRAND.admin;
    private static final ApiClient RIVAL = RIVALS.second.admin;
    private static final ApiClient DEALER = RIVALS.distributor.client();
    private static final String BAG = BRAND.product("Bag");

    private final Batch bags = BRAND.released(BAG, 4);

    @Test
    void aSiteCountsOnlyForTheBrandThatListedIt() {
        String both = "4006381000024";
        String onlyRivals = "4006381000031";
        Stream.of(Rivals.OWN_GLN, both, onlyRivals)
                .forEach(gln -> RIVAL.post(
                                "sites",
                                Rivals.site("AAA " + gln, "IT-25", gln).and("partner", RIVALS.distributorOfSecond))
                        .expect(200));
        ADMIN.post("sites", Rivals.site("Outlet", "DE-BY", both).and("partner", RIVALS.distributor.party()))
                .expect(200);
        ADMIN.post("sites", Rivals.site("Customer", "DE-BE", onlyRivals).and("partner", RIVALS.shop.party()))
                .expect(200);
        ADMIN.post(
                        "partners/" + RIVALS.distributor.party() + "/addressees",
                        Body.of("parties", List.of(RIVALS.shop.party())))
                .expect(204);
        deliver(RIVALS.distributor);

        DEALER.record("sales", bags.items(0, 0).and("site", Rivals.OWN_GLN));
        DEALER.record("sales", bags.items(1, 1).and("site", both));
        new TestEpcis(DEALER)
                .captured(TestEpcis.at(
                        Epc.HOST + "/414/" + both, TestEpcis.step("retail_selling", TestEpcis.epc(bags, 2))));
        assertThat(Stream.of(0, 1, 2).map(this::soldIn)).containsExactly("DE-HH", "DE-BY", "DE-BY");
        assertThat(DEALER.post("sales", bags.items(3, 3).and("site", onlyRivals))
                        .faults())
                .containsExactly("sites.of-other-brand");
        new TestEpcis(DEALER).captured(TestEpcis.shipping(Epc.HOST + "/414/" + onlyRivals, TestEpcis.epc(bags, 3)));
        RIVALS.shop.client().record("receipts", bags.items(3, 3));
    }

    @Test
    void aSiteOfAnEarlierVersionCountsForEachBrandUntilItIsSaved() {
        String gln = "4006381000055";
        Body outlet = Rivals.site("Old outlet", "DE-SN", gln).and("partner", RIVALS.distributorOfSecond);
        RIVAL.post("sites", outlet).expect(200);
        execute(RIVALS.second.organisation.id(), Sql.of("UPDATE site SET any_brand = TRUE WHERE gln = ?", gln));
        deliver(RIVALS.distributor);

        DEALER.record("sales", bags.items(0, 0).and("site", gln));
        new TestEpcis(DEALER)
                .captured(TestEpcis.at(
                        Epc.HOST + "/414/" + gln, TestEpcis.step("retail_selling", TestEpcis.epc(bags, 1))));
        RIVAL.post("sites", outlet.in("IT-25")).expect(200);

        assertThat(Stream.of(0, 1).map(this::soldIn)).containsOnly("DE-SN");
        assertThat(DEALER.post("sales", bags.items(2, 2).and("site", gln)).faults())
                .containsExactly("sites.of-other-brand");
    }

    @Test
    void aTillAtOneBrandsSiteSellsForEachBrandThatListsItsGln() {
        String gln = "4006381000062";
        String site = RIVAL.post("sites", Rivals.site("Mall", "IT-25", gln).and("partner", RIVALS.distributorOfSecond))
                .expect(200)
                .object()
                .getJsonArray("ids")
                .getString(0);
        ADMIN.post("sites", Rivals.site("Mall", "DE-BY", gln).and("partner", RIVALS.distributor.party()))
                .expect(200);
        deliver(RIVALS.distributor);

        DEALER.record("sales", bags.items(0, 0).and("site", site));

        assertThat(soldIn(0)).isEqualTo("DE-BY");
    }

    @Test
    void theUpgradeEndsOnlyThePartnersThatWereDismissed() throws IOException {
        String dismissed = RIVALS.dismissed.party();
        TestSessions.inControlTransaction(session -> {
            Sql.of("UPDATE partnership SET state = 'ACTIVE' WHERE party_id = ?", dismissed)
                    .execute(session);
            return true;
        });
        execute(BRAND.organisation.id(), Sql.of("UPDATE partner SET reads_codes = TRUE WHERE party_id = ?", dismissed));
        assertThat(tier(ADMIN, dismissed).getString("state")).isEqualTo("ACTIVE");

        execute(
                BRAND.organisation.id(),
                Sql.of(Files.readString(
                        Path.of("../../sql/src/main/resources/db/organisation/V95__dismissed_partners.sql"))));
        deliver(RIVALS.distributor);

        assertThat(Stream.of(RIVALS.dismissed, RIVALS.distributor, RIVALS.printer)
                        .map(one -> tier(ADMIN, one.party()).getString("state")))
                .containsExactly("ENDED", "ACTIVE", "ACTIVE");
        Set<PartyId> readers = APPLICATION
                .the(Databases.class)
                .inTransaction(
                        BRAND.organisation.id(),
                        () -> APPLICATION.the(PartnershipRepository.class).codeReaders());
        assertThat(readers).containsExactly(new PartyId(RIVALS.distributor.party()));
    }

    @Test
    void aBrandGetsAPartnersShopsOnlyFromItsConsentUntilItLeaves() {
        Rivals.Company wanted = Rivals.admit(ADMIN, Rivals.form("SHOP"));
        ApiClient partner = wanted.client();
        partner.post("sites", Rivals.site("Quiet corner", "DE-HB", "")).expect(200);
        String party = Rivals.offer(RIVALS.second, wanted.person(), "SHOP");
        assertThat(RIVAL.get("sites").text()).doesNotContain("Quiet corner");
        assertThat(wanted.notifications()).contains("partnership.offered");

        String path = "partnerships/" + party;
        Stream.of("/acceptances", "/endings")
                .forEach(step -> List.of(RIVAL, DEALER)
                        .forEach(other -> other.post(path + step, Body.EMPTY).expect(404)));
        partner.post(path + "/acceptances", Body.EMPTY).expect(204);
        assertThat(RIVAL.get("sites").text()).contains("Quiet corner");

        partner.post(path + "/endings", Body.EMPTY).expect(204);
        APPLICATION.settle();
        assertThat(RIVAL.get("sites").text()).doesNotContain("Quiet corner");
        assertThat(ADMIN.get("sites").text()).contains("Quiet corner");
        assertThat(RIVAL.get("notices").text()).contains("partnership.left");
        assertThat(tier(RIVAL, party).getJsonArray("regions")).isEmpty();
        partner.post(path + "/acceptances", Body.EMPTY).expect(404);

        RIVAL.record("partners/" + party + "/authorisations", TestPartner.scope("receive"));
        assertThat(tier(RIVAL, party).getString("state")).isEqualTo("OFFERED");
        Batch hats = RIVALS.second.released(RIVALS.second.product("Hat"), 1);
        RIVAL.record("shipments", hats.all().and("to", party));
        partner.record("receipts", hats.all());
        assertThat(partner.list("partnerships"))
                .as("a first step accepts")
                .map(one -> one.getString("state"))
                .containsExactly("ACTIVE", "ACTIVE");
    }

    @Test
    void aShipmentOnPaperGivesNoCodes() {
        for (Rivals.Company unfit : List.of(RIVALS.printer, RIVALS.dismissed)) {
            assertThat(ADMIN.post("shipments", bags.all().and("to", unfit.party()))
                            .faults())
                    .containsExactly("partners.may-not-receive");
        }
        ADMIN.record("shipments", bags.items(0, 1).and("to", RIVALS.shop.party()));
        ADMIN.record("shipments", bags.items(2, 3).and("to", RIVALS.distributor.party()));
        assertThat(new TestEpcis(RIVALS.shop.client()).events("").toString())
                .contains(bags.gtin())
                .doesNotContain(bags.codes());
        assertThat(new TestEpcis(DEALER).events("").toString())
                .contains(bags.code(2))
                .doesNotContain(bags.code(0));
        assertThat(ADMIN.get("people/security-log").expect(200).text()).contains("2 × " + bags.ref() + " (EVENTS)");
        RIVAL.post("tiers/" + RIVALS.shop.party() + "/code-access", Body.EMPTY).expect(404);
        RIVAL.send("DELETE", "tiers/" + RIVALS.distributor.party() + "/code-access")
                .expect(404);
    }

    @Test
    void aPartnerCannotDrawARivalsDeliveriesToItselfByItsGln() {
        String gln = "4006381000048";
        RIVALS.shop.client().post("sites", Rivals.site("Decoy", "DE-BE", gln)).expect(200);
        String sscc = Epc.part(TestEpcis.newSscc(), "00");
        String unit = ADMIN.record("packings", bags.all().and("sscc", sscc)).getString("unit");
        Rivals.byRoute(ADMIN, "sap-idoc", Body.EMPTY, "text/xml", """
        <DELVRY07><IDOC BEGIN="1"><EDI_DC40><DOCNUM>1</DOCNUM></EDI_DC40><E1EDL20><VBELN>80012345</VBELN>
        <E1ADRM1><PARTNER_Q>WE</PARTNER_Q><PARTNER_ID>%s</PARTNER_ID><NAME1>%s</NAME1></E1ADRM1>
        <E1EDL37><EXIDV>00%s</EXIDV></E1EDL37></E1EDL20></IDOC></DELVRY07>""".formatted(gln, RIVALS.distributor.name(), sscc));
        assertThat(ADMIN.read("units/" + unit).getString("addressee")).isEqualTo(RIVALS.distributor.party());
    }

    @Test
    void theThirdTierLearnsOfTheEnd() {
        Rivals.Company top = Rivals.admit(ADMIN, Rivals.form("DISTRIBUTOR").and("admits", true));
        Rivals.Company middle =
                Rivals.admit(top.client(), Rivals.form("DISTRIBUTOR").and("admits", true));
        Rivals.Company shop = Rivals.admit(middle.client(), Rivals.form("SHOP"));
        deliver(shop);
        ADMIN.record("tiers/" + top.party() + "/endings", Body.EMPTY);
        assertThat(shop.client().post("sales", bags.all().in("DE-HH")).faults())
                .containsExactly("refusal.AUTH_REVOKED");
        assertThat(shop.notifications()).contains("partner.revoked");
        assertThat(tier(ADMIN, shop.party()).getString("state")).isEqualTo("ENDED");
    }

    @Test
    void aDistributorForARegionAdmitsAShopForOneOfItsProvinces() {
        Rivals.Company catalan = Rivals.admit(
                ADMIN,
                Rivals.form("DISTRIBUTOR").and("places", List.of("ES-CT")).and("admits", true));
        String shop = catalan.client()
                .record("tiers", Rivals.form("SHOP").and("name", "Rambla").and("places", List.of("ES-B")))
                .getString("party");
        assertThat(Stream.of(catalan.party(), shop)
                        .map(party -> tier(ADMIN, party).getJsonArray("regions").toString()))
                .containsExactly("[\"ES-CT\"]", "[\"ES-B\"]");
    }

    @Test
    void aReceiptCodeIsNotStoredForARepeatedRequest() {
        ADMIN.record("sales", bags.all().in("DE-HH"));
        ApiClient till = ADMIN.with("Idempotency-Key", bags.ref());
        List<String> links = Stream.generate(() -> till.post("receipt-codes", Body.of("code", bags.code(0)))
                        .expect(200)
                        .object()
                        .getString("url"))
                .limit(2)
                .toList();
        assertThat(links).doesNotHaveDuplicates().isNotEmpty().allMatch(link -> link.contains("#claim/"));
        assertThat(TestSessions.inTransaction(
                        BRAND.organisation.id(),
                        Sql.of("SELECT idem_key FROM idempotency WHERE body LIKE '%#claim/%'")::texts))
                .isEmpty();
    }

    @Test
    void oneEventNeedsAnAdministratorLikeAllOfThem() {
        new TestEpcis(ADMIN)
                .captured(TestEpcis.step("inspecting", TestEpcis.epc(bags, 0)).add("eventID", "urn:example:one"));
        for (String path : List.of("/epcis/events/urn:example:one", "/epcis/events/urn:example:one/proofs")) {
            ADMIN.get(path).expect(200);
            BRAND.user.get(path).expect(403);
        }
    }

    @Test
    void aBrandIsAnotherBrandsDistributorAndKeepsItsOwnRecordsApart() {
        TestBrand other = TestBrand.fresh("Both");
        String party = Rivals.offer(BRAND, other.organisation.person(Role.BRAND_ADMIN), "DISTRIBUTOR");
        ADMIN.record("shipments", bags.all().and("to", party));
        other.admin.record("receipts", bags.all());
        other.admin.record("sales", bags.items(0, 0).in("DE-HH"));
        assertThat(bags.state(0)).isEqualTo("SOLD");

        BRAND.approved("recalls", bags.items(1, 1).and("reason", "Seam").and("remedy", "Return it"));
        assertThat(other.admin.list("partners/authorisations")).isEmpty();
        assertThat(other.organisation.as(Role.BRAND_ADMIN, APPLICATION.the(RecallService.class)::published))
                .isEmpty();
        other.admin.post("recalls/lifts", bags.items(1, 1)).expect(404);
        assertThat(new TestEpcis(other.admin).events("").toString()).doesNotContain(bags.codes());
        Batch own = other.released(other.product("Own"), 1);
        assertThat(ApiClient.of(other.organisation.person(Role.DISTRIBUTOR))
                        .post("sales", own.all().in("DE-HH"))
                        .faults())
                .containsExactly("capture.needs-brand-role");
        other.assertRebuildsTheSame();
    }

    @Test
    void aWorkshopReplacesARecalledPartAndThatSettlesTheItemsRecall() {
        Rivals.Company workshop = Rivals.admit(ADMIN, Rivals.form("WORKSHOP"));
        Batch locks = BRAND.issued(BRAND.product("Lock"), 6);
        ADMIN.record("releases", locks.items(0, 2).and("lot", "JAMS"));
        ADMIN.record("releases", locks.items(3, 5));
        ADMIN.post(
                        "assemblies/bills/" + BAG,
                        Body.of(
                                "lines",
                                List.of(Body.of("part", locks.product())
                                        .and("quantity", 2)
                                        .and("tracing", "PIECE"))))
                .expect(201);
        ADMIN.record(
                "assemblies",
                Body.of("item", bags.code(0)).and("parts", locks.codes().subList(0, 2)));
        ADMIN.record("sales", bags.items(0, 0).in("DE-HH"));
        ADMIN.post(
                        "recalls/contents",
                        Body.of("of", "JAMS").and("reason", "Jams").and("remedy", "Have it replaced"))
                .expect(202)
                .object()
                .getJsonArray("approvals")
                .getValuesAs(JsonString::getString)
                .forEach(BRAND::approve);
        ADMIN.record("shipments", locks.items(3, 4).and("to", workshop.party()));
        workshop.client().record("receipts", locks.items(3, 4));
        BiFunction<Integer, Integer, Body> swap = (out, in) ->
                Body.of("code", bags.code(0)).and("oldPart", locks.code(out)).and("newPart", locks.code(in));
        String path = "service-entries/replacements";

        assertThat(workshop.client().post(path, swap.apply(0, 5)).faults()).containsExactly("assembly.not-here");
        assertThat(workshop.client().post(path, swap.apply(2, 3)).faults()).containsExactly("repair.not-inside");
        for (ApiClient stranger : List.of(DEALER, RIVAL)) {
            assertThat(stranger.post(path, swap.apply(0, 3)).faults()).containsExactly("care.not-a-workshop");
        }
        assertThat(workshop.client()
                        .post(path, swap.apply(0, 3))
                        .expect(200)
                        .object()
                        .getString("recall"))
                .isEqualTo("REMAINS");
        assertThat(workshop.client().post(path, swap.apply(0, 3)).faults()).containsExactly("repair.pending");
        APPLICATION.settleAndPublish();
        assertThat(bags.state(0)).isEqualTo("RECALLED");

        assertThat(workshop.client()
                        .post(path, swap.apply(1, 4))
                        .expect(200)
                        .object()
                        .getString("recall"))
                .isEqualTo("SETTLED");
        APPLICATION.settleAndPublish();
        assertThat(List.of(bags.state(0), locks.state(1))).containsExactly("SOLD", "RECALLED");
        assertThat(BRAND.organisation.as(
                        Role.BRAND_ADMIN,
                        () -> APPLICATION
                                .the(RecallAnswerService.class)
                                .progress(APPLICATION
                                        .the(RecallService.class)
                                        .published()
                                        .getFirst()
                                        .id())))
                .map(RecallProgress::liftedItems)
                .contains(1L);
        workshop.client().record("receipts", locks.items(0, 1));
        assertThat(ApiClient.VISITOR
                        .get("items/" + bags.gtin() + "/" + bags.code(0) + "/service-book")
                        .text())
                .contains(workshop.name(), "Lock")
                .doesNotContain(locks.codes());
        BRAND.assertRebuildsTheSame();
    }

    @Test
    @Tag("deep-app")
    void inSeededLivesNoCodeLeaksAndNoBrandChangesTheOthersRecords() {
        long first = Long.getLong("seed", 1);
        LongStream.range(first, first + TestSize.of("jitrace.rival.lives", 50, 3))
                .forEach(seed -> new RivalLife(RIVALS, seed).run(40));
    }

    /** Each fault is a row that a wrong program would have written. */
    @ParameterizedTest
    @Tag("deep-app")
    @CsvSource(delimiter = '|', textBlock = """
        false | UPDATE partner SET reads_codes = TRUE                                    | has no right
        false | UPDATE print_order SET printer = (SELECT MAX(party_id) FROM partner WHERE reads_codes) | has no right
        false | UPDATE supply_consent SET state = 'ALLOWED'                              | has no right
            true  | UPDATE site SET region = 'IT-25'                                         | place of the sale""")
    void aLifeCatchesAPlantedFault(boolean atDistributor, String fault, String complaint) {
        Rivals own = new Rivals();
        RivalLife life = new RivalLife(own, 1);
        execute(atDistributor ? own.distributor.person().organisation() : own.first.organisation.id(), Sql.of(fault));
        assertThatThrownBy(() -> life.run(0)).isInstanceOf(AssertionError.class).hasMessageContaining(complaint);
    }

    private static void execute(OrganisationId organisation, Sql change) {
        TestSessions.inTransaction(organisation, session -> {
            change.execute(session);
            return true;
        });
    }

    private String soldIn(int bag) {
        return bags.verdict(bag).getJsonObject("sale").getString("region");
    }

    private void deliver(Rivals.Company partner) {
        ADMIN.record("shipments", bags.all().and("to", partner.party()));
        partner.client().record("receipts", bags.all());
    }

    private static JsonObject tier(ApiClient brand, String party) {
        return brand.list("tiers").stream()
                .filter(row -> row.getString("party").equals(party))
                .findFirst()
                .orElseThrow();
    }
}
