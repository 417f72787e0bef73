package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.Crash;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.cli.Checker;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Serials that JiTrace did not make work in place of codes. */
@Tag("deep-rest")
class AdoptedSerialsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Moving in");
    private static final Body RANDOM = Body.of("random", true);
    private static final List<String> UNGUESSABLE = List.of("q7Lx-90aZk2Ow4", "Rt5m+31cYb8Ie6");

    private final String gtin = BRAND.gtin("Syrup");

    private String scan(String serial) {
        return "]d201" + gtin + "21" + serial + "\u001d10L-7";
    }

    private static long codesLeft() {
        return BRAND.organisation.as(Role.BRAND_ADMIN, APPLICATION.the(CodeOrderService.class)::left);
    }

    private JsonObject uploaded(String... lines) {
        String job = BRAND.user
                .csv("adoptions/lists?gtin=" + gtin, lines)
                .expect(202)
                .object()
                .getString("job");
        APPLICATION.settleAndPublish();
        return BRAND.user.read("jobs/" + job);
    }

    @Test
    void aRandomSerialGoesFromTheLineToItsBuyer() {
        long before = codesLeft();
        Batch syrup = BRAND.adopted(gtin, RANDOM, UNGUESSABLE);
        String label = scan(syrup.code(0));
        BRAND.admin.record("releases", Body.codes(label));
        BRAND.partner().holds(Body.codes(label));
        String file = BRAND.partner()
                .distributor
                .csv("imports?act=sell", "code,region", syrup.code(0) + ",DE-HH")
                .object()
                .getString("id");
        BRAND.partner().distributor.record("imports/" + file + "/commits", Body.EMPTY);

        assertThat(codesLeft()).isEqualTo(before - 2);
        assertThat(syrup.state(0)).isEqualTo("SOLD");
        assertThat(ApiClient.VISITOR.get("/01/" + gtin + "/21/" + syrup.code(0)).text())
                .contains("not by JiTrace", "L-7");
        assertThat(ApiClient.VISITOR
                        .read("items/" + gtin + "/" + syrup.code(0).toUpperCase(Locale.ROOT))
                        .getString("state"))
                .isEqualTo("UNKNOWN");
        String code = syrup.verdict(0).getString("code");
        assertThat(BRAND.partner()
                        .distributor
                        .post("receipt-codes", Body.of("code", label))
                        .text())
                .contains("#claim/" + code);
        assertThat(BRAND.admin
                        .get("/epcis/events?MATCH_epc=https://id.gs1.org/01/" + gtin + "/21/" + syrup.code(0))
                        .text())
                .contains("retail_selling")
                .doesNotContain(code);
    }

    @Test
    void aStrangerGetsTheSameAnswersForAGuessableSerialThatExistsAndOneThatDoesNot() {
        Batch syrup = BRAND.adopted(gtin, Body.EMPTY, List.of("SN-1001"));
        BRAND.admin.record("releases", syrup.all().and("lot", "G1"));
        BRAND.admin.record("sales", Body.codes(scan("SN-1001")).in("DE-HH"));
        BRAND.approved("recalls", Body.of("lot", "G1").and("reason", "Glass").and("remedy", "Return it"));

        for (String path : List.of(
                "/01/G/21/S",
                "/01/G/21/S?region=DE-BY",
                "/01/G/21/S?format=json",
                "/01/G/21/S?linkType=linkset",
                "/c/S",
                "/passport/01/G/21/S",
                "items/G/S")) {
            UnaryOperator<String> answer = serial -> {
                Reply reply = ApiClient.VISITOR.get(path.replace("G", gtin).replace("S", serial));
                return reply.status()
                        + reply.text()
                                .replace(serial, "")
                                .replaceAll("nonce=\"[^\"]*|\\p{XDigit}{5}-\\p{XDigit}{5}", "");
            };
            assertThat(answer.apply("SN-1001"))
                    .as(path)
                    .isEqualTo(answer.apply("SN-1002"))
                    .doesNotContain(syrup.ref(), "DE-HH");
        }
        assertThat(ApiClient.VISITOR.get("/01/" + gtin + "/21/SN-1001").text())
                .contains("This number proves nothing", "Lot G1 is recalled: Glass");
        assertThat(BRAND.partner()
                        .distributor
                        .post(
                                "returns",
                                Body.codes(scan("SN-1001"), scan("SN-1002")).in("DE-HH"))
                        .faultsWithSubjects())
                .hasSize(2)
                .allMatch(fault -> fault.endsWith(" capture.unknown-code"));
    }

    @Test
    void theCheckerProvesARandomSerialAndNoOther(@TempDir Path folder) throws IOException {
        Batch syrup = BRAND.adopted(gtin, RANDOM, UNGUESSABLE);
        String answer = syrup.verdict(1).toString();

        assertThat(checked(folder, answer, syrup.code(1)))
                .startsWith("0 ")
                .contains("proved: (01)" + gtin + "(21)" + syrup.code(1) + " is issued");
        assertThat(checked(folder, answer, syrup.code(0))).startsWith("1 ");
        assertThat(checked(folder, answer.replace(syrup.code(1), syrup.code(0)), syrup.code(0)))
                .startsWith("1 ")
                .contains("not bound to this item");
    }

    private static String checked(Path folder, String answer, String serial) throws IOException {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        int exit = Checker.run(
                List.of(
                        Files.writeString(folder.resolve("answer.json"), answer).toString(),
                        "--from",
                        ApiClient.VISITOR
                                .get("/chain/genesis")
                                .http()
                                .uri()
                                .resolve("/")
                                .toString(),
                        "--code",
                        serial,
                        "--chain",
                        APPLICATION.the(VerdictProofBuilder.class).chainId()),
                new PrintStream(said, true, StandardCharsets.UTF_8));
        return exit + " " + said.toString(StandardCharsets.UTF_8);
    }

    @Test
    void nobodyAdoptsUnderAnothersGtinOrCallsACounterRandom() {
        Body request = Body.of("gtin", gtin).and("serials", List.of("A1000000000001", "A1000000000002"));
        BRAND.admin
                .post("adoptions/permits", Body.of("gtin", gtin).and("partnerSerials", 10))
                .expect(200);

        assertThat(TestBrand.shared().admin.post("adoptions", request).faults()).containsExactly("serials.not-yours");
        assertThat(BRAND.partner().supplier.post("adoptions", request).faults()).containsExactly("serials.not-yours");
        assertThat(BRAND.admin
                        .post(
                                "adoptions",
                                request.and("serials", List.of("(01)04012345123456(21)7"))
                                        .and("alone", true))
                        .faults())
                .containsExactly("serials.other-gtin");
        assertThat(BRAND.admin.post("adoptions", request.and("random", true)).faults())
                .containsExactly("serials.not-random");
        assertThat(BRAND.user
                        .post("adoptions", request.and("serials", UNGUESSABLE).and("random", true))
                        .faults())
                .containsExactly("serials.random-by-administrator");
    }

    @Test
    void aTableNamesEachBadRowAndCanHaveSeveralProducts() {
        String other = BRAND.gtin("Drops");
        assertThat(BRAND.user
                        .csv("adoptions/imports", "gtin,serial", gtin + ",007", gtin + ",7", other + ",007")
                        .expect(200)
                        .object()
                        .getInt("added"))
                .isEqualTo(3);

        Reply refused = BRAND.user.csv(
                "adoptions/imports?gtin=" + gtin,
                "Serial number",
                "8",
                "007",
                "8",
                "4.5E+11",
                BRAND.issued(BRAND.product("Own"), 1).code(0));
        assertThat(refused.faults())
                .containsExactly("serials.taken", "list.twice", "serials.shortened", "serials.issued-code");
        assertThat(refused.text()).contains("row 3", "row 4");
        assertThat(BRAND.admin.post("releases", Body.codes("007")).faults())
                .as("two products have it")
                .containsExactly("capture.ambiguous");
    }

    @Test
    void aHeadingOrASignatureBecomesNoItem() {
        String[] report = {"serial", "Line A", "H-1001", "第二批", "H-1002", "合计", "检验员：张三"};
        long before = codesLeft();
        assertThat(BRAND.user
                        .csv("adoptions/lists?alone=true&gtin=" + gtin, report)
                        .faults())
                .containsExactly("serials.no-serial");
        assertThat(BRAND.user
                        .csv("adoptions/imports?alone=true&gtin=" + gtin, report)
                        .expect(200)
                        .text())
                .contains("left out (2, 4)", "left out (6, 7)");
        APPLICATION.settleAndPublish();
        assertThat(codesLeft()).isEqualTo(before - 2);
    }

    @Test
    void aLongListWithADuplicateNamesItsRowAndLeavesNothing() {
        BRAND.adopted(gtin, Body.EMPTY, List.of("C"));
        long before = codesLeft();

        assertThat(uploaded("serial", "A", "", "B", "A").toString()).contains("FAILED", "rows 2, 5");
        assertThat(uploaded("A", "B", "C").toString()).contains("FAILED", "row 3");
        assertThat(BRAND.user.csv("adoptions/lists?gtin=" + gtin, "A", "B;ok").faults())
                .containsExactly("serials.one-column");
        assertThat(codesLeft()).isEqualTo(before);
        assertThat(BRAND.admin.post("releases", Body.codes(scan("A"))).faults())
                .containsExactly("capture.unknown-code");

        assertThat(uploaded("A", "B").getString("state")).isEqualTo("DONE");
        for (int look = 0; look < 3; look++) {
            APPLICATION.clock().move(Duration.ofSeconds(20));
            APPLICATION.upkeep();
        }
        long givenUp = TestSessions.readOnly(
                BRAND.organisation.id(), Sql.of("SELECT COUNT(*) FROM serial_adoption WHERE state <> 'SENT'")::number);
        assertThat(givenUp).isZero();
        BRAND.admin.record("releases", Body.codes(scan("A"), scan("B"), scan("C")));
    }

    @Test
    void aMakersOwnMarkIsRegisteredAndPassesTheGate() {
        TestPartner maker = BRAND.newPartner("Bearings");
        maker.authorise(TestPartner.scope("commission", "ship"));
        String product = APPLICATION
                .the(ProductCatalogue.class)
                .withGtin(BRAND.organisation.id(), gtin)
                .orElseThrow()
                .id()
                .value();
        BRAND.admin.post("parts/" + product, Body.of("tracing", "PIECE").and("characteristics", List.of()));
        BRAND.admin
                .post("adoptions/permits", Body.of("gtin", gtin).and("partnerSerials", 1))
                .expect(200);
        maker.supplier
                .post(
                        "adoptions",
                        Body.of("gtin", gtin).and("alone", true).and("serials", List.of("[)>|06|V77|1P6204|S0001")))
                .expect(200);
        APPLICATION.settleAndPublish();
        String mark = "[)>\u001e06\u001d1P6204\u001d1TLOT9\u001dS0001\u001dV77\u001e\u0004";
        maker.supplier.record("partrecords", Body.of("code", mark).in("DE-HH"));
        maker.delivers(Body.codes(mark));
        TestGate gate = TestGate.open(BRAND, product);

        TestGate.assertDecision(gate.scan(mark), "ACCEPT");
        assertThat(gate.scan(mark.replace("V77", "V78")).getString("decision")).isEqualTo("REJECT");
    }

    @Test
    void aMarkKeepsItsLotAndNeedsASerial() {
        Body alone = Body.of("gtin", gtin).and("alone", true);
        BRAND.adopted(
                gtin,
                alone,
                List.of("[)>|06|17V0CVA5|1TLOTA|S0001", "[)>|06|17V0CVA5|1TLOTB|S0001", "[)>|06|17V0CVA5|S0002"));

        assertThat(BRAND.admin
                        .post("releases", Body.codes("[)>|06|17V0CVA5|1TLOTC|S0001"))
                        .status())
                .as("a lot that was never adopted")
                .isEqualTo(422);
        assertThat(BRAND.admin
                        .record(
                                "releases",
                                Body.codes(
                                        "[)>|06|S0001|1TLOTB|Q1|17V0CVA5",
                                        "[)>|06|17V0CVA5|1TLOTA|S0001",
                                        "[)>|06|17V0CVA5|1TLOTA|S0002"))
                        .getInt("items"))
                .as("the last was adopted without its lot, as release 0.4 did with all")
                .isEqualTo(3);
        assertThat(Stream.of("[)>|06|17V0CVA5|1TLOTA|S0002", "[)>|06|1P6204|1TLOTA|Q50")
                        .flatMap(mark ->
                                BRAND.admin.post("adoptions", alone.and("serials", List.of(mark))).faults().stream()))
                .containsExactly("serials.taken", "serials.mark-without-serial");
    }

    @Test
    void theLineBelowABarCodeCanBeTypedWithItsBlanks() {
        BRAND.adopted(gtin, Body.EMPTY, List.of("T-1", "T-2", "T-3"));
        String typed = "(01) G (10) L7 (21) T-1\n(01)G(21)T-2 (01)G(21)T-3".replace("G", gtin);

        assertThat(BRAND.admin
                        .record(
                                "releases",
                                Body.of("codes", GoodsSelection.Codes.of(typed).typed()))
                        .getInt("items"))
                .isEqualTo(3);
    }

    /** Before and after the commits of the index and of the issue. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aKilledJobAdoptsItsListOnce(int place) throws Exception {
        long before = codesLeft();
        String job = BRAND.user
                .csv("adoptions/lists?gtin=" + gtin, "K1", "K2")
                .expect(202)
                .object()
                .getString("job");
        Crash crash = new Crash(place, Set.of("SerialIndexJob.indexPart", "SerialIndexJob.send"));
        crash.during(() -> APPLICATION.takeTurn(WorkKind.JOBS));
        assertThat(crash.hasHappened()).isTrue();
        assertThat(BRAND.admin.post("releases", Body.codes(scan("K1"))).faults())
                .containsExactly("capture.unknown-code");

        APPLICATION.clock().move(AdoptionKillIT.LEASE);
        APPLICATION.upkeep();
        APPLICATION.settleAndPublish();

        assertThat(BRAND.user.read("jobs/" + job).getString("state")).isEqualTo("DONE");
        assertThat(codesLeft()).isEqualTo(before - 2);
        BRAND.admin.record("releases", Body.codes(scan("K1"), scan("K2")));
    }

    @Test
    void thePreviewSaysWhatConsumersWillSee() {
        assertThat(BRAND.user
                        .csv("dry-runs/adoptions?gtin=" + gtin, "serial", "P1")
                        .text())
                .contains("count as guessable", "Adopting is final");
    }
}
