package com.jitrace.app.web.rest.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.route.IntegrationRouteControlService;
import com.jitrace.app.exchange.route.IntegrationRouteRepository;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.background.TestHeartbeats;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.table.ImportTableLimits;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.merkle.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tables and EPCIS documents come and go through a folder, each once. */
@Tag("deep-rest")
class FolderRoutesIT {
    private static final TestBrand BRAND = TestBrand.fresh("Folders");
    private static final String PRODUCT = BRAND.product("=Riesling");
    private static final String HEADER = "code,region";

    private static TestRoute sales(String onFault) {
        return TestRoute.of(
                BRAND.admin, "tables-in", "FOLDER", Body.of("act", "sell").and("on-fault", onFault));
    }

    @Test
    void aFileIsTakenWhenItStopsGrowingAndIsCalledRecordedOnlyWhenItIsFinal() throws IOException {
        Batch wine = BRAND.released(PRODUCT, 2);
        try (TestRoute route = sales("nothing")) {
            Trays folder = route.folder();
            Files.createSymbolicLink(folder.root().resolve("in/link.csv"), folder.put("next.csv.part", HEADER));
            folder.put("day.csv", HEADER, wine.code(0) + ",DE-HH");
            route.run();
            folder.put("day.csv", HEADER, wine.code(0) + ",DE-HH", wine.code(1) + ",DE-BY");
            TestRoute.after(Duration.ofSeconds(20));
            assertThat(route.summary()).isEmpty();

            TestRoute.after(Duration.ofSeconds(20));
            route.run();
            assertThat(route.summary()).containsExactly("day.csv PENDING 2 []");
            assertThat(folder.files("done", "")).isEmpty();

            route.runToEnd();
            assertThat(route.summary()).containsExactly("day.csv RECORDED 2 []");
            assertThat(folder.only("done", "day.csv.receipt.json")).content().contains("RECORDED");
            assertThat(folder.files("in", "")).hasSize(2);
            assertThat(wine.state(1)).isEqualTo("SOLD");
        }
    }

    @Test
    void aFileIsRecordedOnceAfterACrashAndUnderAnotherName() throws IOException {
        Batch wine = BRAND.released(PRODUCT, 1);
        try (TestRoute route = sales("nothing")) {
            Trays folder = route.folder();
            folder.drop("a.csv", HEADER, wine.code(0) + ",DE-HH");
            route.run();
            WebNode dead = new WebNode("c".repeat(32));
            // as if another node had died between the import and its receipt, holding the lease
            TestSessions.inTransaction(BRAND.organisation.id(), session -> {
                Sql.of("DELETE FROM route_receipt").execute(session);
                Sql.of("UPDATE route SET due_at = 0").execute(session);
                assertThat(TestApplication.running()
                                .the(IntegrationRouteRepository.class)
                                .takeDue(TestRoute.APPLICATION.clock().millis()))
                        .isPresent();
                return Sql.of("UPDATE route SET lease_holder = ? WHERE lease_holder IS NOT NULL", dead.id())
                        .update(session);
            });
            route.runToEnd();
            assertThat(route.summary()).as("while another node has the route").isEmpty();
            BRAND.admin.record("returns", wine.all().in("DE-HH"));

            folder.drop("b.csv", HEADER, wine.code(0) + ",DE-HH");
            TestHeartbeats.watchDie(dead);
            TestRoute.after(Duration.ZERO);
            route.runToEnd();
            assertThat(route.summary()).containsExactly("a.csv RECORDED 1 []");
            assertThat(folder.files("done", ".receipt.json")).hasSize(2);
            assertThat(wine.acts(0)).containsOnlyOnce("sell");
        }
    }

    @Test
    void aFaultyFileGetsItsFaultsAndIsTriedAgainWhenItComesAgain() throws IOException {
        Batch wine = BRAND.released(PRODUCT, 2);
        String[] lines = {HEADER, wine.code(0) + ",DE-HH", wine.mistyped(1) + ",DE-HH"};
        try (TestRoute route = sales("nothing")) {
            route.folder().drop("day.csv", lines);
            route.folder().drop("empty.csv");
            route.runToEnd();
            assertThat(route.summary())
                    .containsExactlyInAnyOrder("day.csv FAILED 0 [CODE_MISTYPED]", "empty.csv FAILED 0 [table.empty]");
            assertThat(route.folder().only("failed", "day.csv.errors.csv"))
                    .content()
                    .contains("day.csv,3,code," + wine.mistyped(1), wine.code(1));
            assertThat(wine.acts(0)).doesNotContain("sell");
            assertThat(route.notifications()).isOne();

            route.change(Body.of("act", "sell").and("on-fault", "rest")).expect(200);
            route.folder().drop("day.csv", lines);
            route.runToEnd();
            assertThat(route.summary()).contains("day.csv RECORDED 1 [CODE_MISTYPED]");
        }
    }

    @Test
    void aRouteLeavesOutTheColumnsOfItsSetting() throws IOException {
        Batch wine = BRAND.released(PRODUCT, 1);
        try (TestRoute route = TestRoute.of(
                BRAND.admin,
                "tables-in",
                "FOLDER",
                Body.of("act", "sell").and("on-fault", "nothing").and("ignore", "Note, Remark"))) {
            route.folder().drop("day.csv", HEADER + ",Remark", wine.code(0) + ",DE-HH,void");
            route.runToEnd();
            assertThat(route.summary()).containsExactly("day.csv RECORDED 1 []");
        }
    }

    @Test
    void anOutgoingFileThatCouldNotBeWrittenComesUnchangedAndTheNextHasTheRest() throws IOException {
        Batch wine = BRAND.released(PRODUCT, 3);
        try (TestRoute route = TestRoute.of(BRAND.admin, "tables-out", "FOLDER", Body.EMPTY)) {
            Trays folder = route.folder();
            Path inTheWay =
                    Files.createFile(Files.createDirectories(folder.root()).resolve("out"));
            assertThat(route.run()).containsExactly("routes.files-failed");
            BRAND.admin.record("sales", wine.items(1, 2).in("DE-HH"));
            Files.delete(inTheWay);
            route.runToEnd();

            assertThat(folder.files("out", ".csv")).hasSize(2);
            assertThat(folder.only("out", "1.csv"))
                    .content()
                    .contains(wine.ref() + ",0,2,3,release")
                    .doesNotContain(wine.ref() + ",1,2,2,sell", ",=Riesling");
            assertThat(folder.only("out", "2.csv"))
                    .content()
                    .hasLineCount(2)
                    .contains(wine.gtin(), wine.ref() + ",1,2,2,sell", "DE-HH");
            assertThat(folder.only("out", "2.csv.manifest.json"))
                    .content()
                    .contains(Hash.over(Files.readAllBytes(folder.only("out", "2.csv")))
                            .hex());
        }
    }

    @Test
    void aPartnersWorkbookHasItsOwnStockOnly() throws IOException, UnreadableTableException {
        Batch wine = BRAND.released(PRODUCT, 5);
        TestPartner shop = BRAND.newPartner("Cellar");
        shop.authorise(TestPartner.scope("receive"));
        shop.holds(wine.items(0, 1));
        try (TestRoute route = TestRoute.of(
                shop.distributor,
                "tables-out",
                "FOLDER",
                Body.of("table", "stock").and("format", "xlsx"))) {
            route.runToEnd();
            assertThat(new ImportTableLimits(1 << 20, 10, 10, "gtin"::equals, cell -> false)
                            .read(Files.readAllBytes(route.folder().only("out", ".xlsx")), "")
                            .rows())
                    .containsExactly(List.of(
                            wine.gtin(),
                            "=Riesling",
                            wine.ref(),
                            "2",
                            shop.organisation.name(),
                            "",
                            TestPartner.REGION));
        }
    }

    @Test
    void anEpcisDocumentMovesGoodsAndItsEventGoesOutOnce() throws IOException {
        Batch wine = BRAND.issued(PRODUCT, 1);
        String document = """
                {"@context":["https://ref.gs1.org/standards/epcis/2.0.0/epcis-context.jsonld"],"type":"EPCISDocument",
                 "schemaVersion":"2.0","creationDate":"%1$s","epcisBody":{"eventList":[
                  {"type":"ObjectEvent","eventTime":"%1$s","eventTimeZoneOffset":"+00:00","action":"ADD",
                   "bizStep":"commissioning","epcList":["https://id.gs1.org/01/%2$s/21/%3$s"]}]}}""".formatted(TestRoute.APPLICATION.clock().instant(), wine.gtin(), wine.code(0));
        try (TestRoute in = TestRoute.of(BRAND.admin, "epcis-in", "FOLDER", Body.EMPTY);
                TestRoute out = TestRoute.of(BRAND.admin, "epcis-out", "FOLDER", Body.of("format", "xml"))) {
            in.folder().drop("line.json", document);
            in.folder().drop("cut.json", document.substring(0, 200));
            in.folder().drop("unknown.json", document.replace(wine.code(0), Batch.UNKNOWN_CODE));
            in.runToEnd();
            assertThat(in.summary()).contains("line.json RECORDED 1 []");
            assertThat(in.folder().files("failed", ".errors.csv")).hasSize(2);
            assertThat(wine.acts(0)).contains("release");
            BRAND.allowCodesInEpcis(out.read().getString("key"));
            out.runToEnd();
            StringBuilder sent = new StringBuilder();
            for (Path file : out.folder().files("out", ".xml")) {
                sent.append(Files.readString(file));
            }
            assertThat(sent).contains("EPCISDocument").containsOnlyOnce(wine.code(0));
        }
    }

    @Test
    void aRouteWhoseKeyIsNotApprovedGetsQuantities() throws IOException {
        Batch wine = BRAND.released(BRAND.product("Counted"), 3);
        try (TestRoute out = TestRoute.of(BRAND.admin, "epcis-out", "FOLDER", Body.of("format", "xml"))) {
            out.runToEnd();

            assertThat(out.folder().only("out", ".xml"))
                    .content()
                    .contains(wine.gtin() + "</epcClass><quantity>3<")
                    .doesNotContain(wine.codes());
        }
    }

    @Test
    void aReceiptSaysWhatWaitsAndWhatIsOnlyStoredAndAFailedTableRunsAgain() throws IOException {
        Batch cider = BRAND.issued(BRAND.product("Cider"), 2);
        String shipment = """
        {"type": "ObjectEvent", "eventTime": "2020-01-01T00:00:00Z", "eventTimeZoneOffset": "+01:00", "action": "OBSERVE",
        "bizStep": "shipping", "destinationList": [{"type": "owning_party", "destination": "urn:jitrace:party:%s"}], %s}""";
        String product = "https://id.gs1.org/01/" + cider.gtin();
        try (TestRoute events = TestRoute.of(BRAND.admin, "epcis-in", "FOLDER", Body.EMPTY);
                TestRoute sales = TestRoute.of(BRAND.admin, "tables-in", "FOLDER", Body.of("act", "sell"))) {
            events.folder()
                    .drop(
                            "early.json",
                            shipment.formatted(
                                    BRAND.partner().party,
                                    "\"epcList\": [\"" + product + "/21/" + cider.code(0) + "\"]"));
            events.folder()
                    .drop(
                            "counted.json",
                            shipment.formatted(
                                    BRAND.partner().party,
                                    "\"quantityList\": [{\"epcClass\": \"" + product + "\", \"quantity\": 2}]"));
            sales.folder().drop("sales.csv", "code,region\n" + cider.code(1) + ",DE-HH\n");
            events.runToEnd();
            sales.runToEnd();
            assertThat(events.summary())
                    .containsOnly(
                            "early.json WAITING 1 [captures.counts, capture.not-released]",
                            "counted.json RECORDED 1 [captures.counts, epcis.quantities-noted, epcis.stored.other-goods]");
            IntegrationRouteControlService integrationRouteControlService =
                    TestRoute.APPLICATION.the(IntegrationRouteControlService.class);
            assertThat(BRAND.organisation.as(Role.BRAND_ADMIN, integrationRouteControlService::countFailed))
                    .containsEntry(sales.id(), 1L);

            BRAND.admin.record("releases", cider.all());
            String receipt = sales.receipts().getFirst().getString("id");
            BRAND.organisation.as(Role.BRAND_ADMIN, () -> integrationRouteControlService.retry(receipt));
            TestRoute.after(Duration.ofSeconds(20));
            events.runToEnd();
            sales.runToEnd();
            assertThat(events.summary()).contains("early.json RECORDED 1 []");
            assertThat(sales.summary()).containsExactly("sales.csv RECORDED 1 []");
        }
    }
}
