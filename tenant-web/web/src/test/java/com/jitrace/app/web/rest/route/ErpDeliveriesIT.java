package com.jitrace.app.web.rest.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Deliveries of SAP and Odoo become shipments. Both systems are mocks, written from their published formats. */
class ErpDeliveriesIT {
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner MERCHANT = BRAND.partner();
    private static final String PRODUCT = BRAND.product("From the ERP");

    private static String idoc(int document, String sscc, int pieces) {
        return """
                <DELVRY07><IDOC BEGIN="1"><EDI_DC40><DOCNUM>%d</DOCNUM><SNDPRN>P01CLNT100</SNDPRN></EDI_DC40>
                <E1EDL20><VBELN>0080012345</VBELN>
                  <E1ADRM1><PARTNER_Q>AG</PARTNER_Q><NAME1>%s</NAME1></E1ADRM1>
                  <E1ADRM1><PARTNER_Q>WE</PARTNER_Q><PARTNER_ID>0000010042</PARTNER_ID><NAME1>Lager Nord</NAME1></E1ADRM1>
                  <E1EDL24><LFIMG>%d.000</LFIMG><VRKME>PCE</VRKME><E1EDL41><BSTNR>PO-4711</BSTNR></E1EDL41></E1EDL24>
                  <E1EDL37><EXIDV>00%s</EXIDV></E1EDL37>
                </E1EDL20></IDOC></DELVRY07>""".formatted(document, MERCHANT.organisation.name(), pieces, sscc);
    }

    @Test
    void anIdocShipsItsPalletOnceWithItsNumbers() {
        Batch wine = BRAND.released(PRODUCT, 6);
        String sscc = Sscc.withCheck("34012345000084001").value();
        BRAND.admin.record("packings", wine.all().and("sscc", sscc));
        Body settings = Body.of("hook-secret", TestRoute.SECRET).and("piece-unit", "PCE");
        try (TestRoute route = TestRoute.of(BRAND.admin, "sap-idoc", "HOOK", settings)) {
            route.hook(TestRoute.SECRET, "text/xml", idoc(1, sscc, 12)).expect(200);
            assertThat(route.summary()).containsExactly("80012345 FAILED 0 [routes.no-partner, routes.pieces]");

            route.change(settings.and("partners", "10042 = " + MERCHANT.organisation.name()))
                    .expect(200);
            List<CompletableFuture<Reply>> atOnce = Stream.of(2, 3, 4)
                    .map(number -> CompletableFuture.supplyAsync(
                            () -> route.hook(TestRoute.SECRET, "text/xml", idoc(number, sscc, 6)),
                            work -> Thread.ofPlatform().start(work)))
                    .toList();
            assertThat(atOnce.stream()
                            .map(reply -> reply.join().expect(200).text())
                            .distinct())
                    .hasSize(1);
            route.runToEnd();
            assertThat(route.summary()).containsExactly("80012345 RECORDED 6 []");
            assertThat(wine.acts(5)).containsOnlyOnce("ship");
            assertThat(MERCHANT.distributor.get("despatches?number=80012345").text())
                    .contains("PO-4711");

            route.hook(
                    TestRoute.SECRET,
                    "text/xml",
                    idoc(5, Sscc.withCheck("34012345000084002").value(), 6));
            assertThat(route.summary())
                    .containsExactlyInAnyOrder("80012345 RECORDED 6 []", "80012345 FAILED 0 [routes.delivery-changed]");
        }
    }

    @Test
    void casesOnAPalletThatOnlySapKnowsAreShippedAndGoodsWithoutCodesAreLeftOut() {
        Batch wine = BRAND.released(PRODUCT, 6);
        String sscc = Sscc.withCheck("34012345000084003").value();
        String idoc = """
                <DELVRY07><IDOC><EDI_DC40><SNDPRN>P01</SNDPRN></EDI_DC40><E1EDL20><VBELN>81</VBELN>
                <E1ADRM1><PARTNER_Q>WE</PARTNER_Q><NAME1>%1$s</NAME1></E1ADRM1>
                <E1EDL24><POSNR>000010</POSNR><EAN11>%2$s</EAN11><LFIMG>6.000</LFIMG><VRKME>PCE</VRKME></E1EDL24>
                <E1EDL24><POSNR>000020</POSNR><MATNR>CORKSCREW</MATNR><LFIMG>40.000</LFIMG><VRKME>PCE</VRKME></E1EDL24>
                <E1EDL37><EXIDV>00000000001000004711</EXIDV><E1EDL44><VELIN>3</VELIN><EXIDV>00%3$s</EXIDV></E1EDL44></E1EDL37>
                <E1EDL37><EXIDV>00%3$s</EXIDV>
                <E1EDL44><VELIN>1</VELIN><POSNR>000010</POSNR><VEMNG>6.000</VEMNG><VEMEH>PCE</VEMEH></E1EDL44></E1EDL37>
                <E1EDL37><EXIDV>00340123450000000017</EXIDV>
                <E1EDL44><VELIN>1</VELIN><POSNR>000020</POSNR><VEMNG>40.000</VEMNG><VEMEH>PCE</VEMEH></E1EDL44></E1EDL37>
                </E1EDL20></IDOC></DELVRY07>""".formatted(MERCHANT.organisation.name(), wine.gtin(), sscc);
        try (TestRoute route = TestRoute.of(
                BRAND.admin,
                "sap-idoc",
                "HOOK",
                Body.of("hook-secret", TestRoute.SECRET).and("piece-unit", "PCE"))) {
            assertThat(byAdapter(route, "wrong", idoc).problem(404)).isEqualTo("NO_HOOK");
            String receipt = byAdapter(route, TestRoute.SECRET, idoc)
                    .expect(200)
                    .rows()
                    .getFirst()
                    .getString("id");
            assertThat(route.summary()).containsExactly("81 FAILED 0 [routes.unknown-label]");

            BRAND.admin.record("packings", wine.all().and("sscc", sscc));
            BRAND.admin.send("POST", "routes/receipts/" + receipt + "/retries").expect(204);
            route.runToEnd();
            assertThat(route.summary()).containsExactly("81 RECORDED 6 [routes.unit-without-codes]");
            assertThat(wine.acts(5)).containsOnlyOnce("ship");
        }
    }

    private static Reply byAdapter(TestRoute route, String password, String idoc) {
        return ApiClient.VISITOR
                .with(
                        "Authorization",
                        "Basic "
                                + Base64.getEncoder()
                                        .encodeToString(("sap:" + password).getBytes(StandardCharsets.UTF_8)))
                .send("POST", route.read().getString("address"), "application/x-sap.idoc", idoc);
    }

    @Test
    void odoosTransfersAreReadPageByPageAndAFailedOneIsTriedAgainOnRequest() {
        Batch wine = BRAND.issued(PRODUCT, 2);
        List<String> lots = new ArrayList<>(Collections.nCopies(20, "L-2026"));
        lots.addAll(List.of(wine.code(0), wine.code(1).substring(1)));
        try (TestReceiver odoo = new TestReceiver();
                TestRoute route = odooRoute(odoo)) {
            odoo.answerBy(exchange -> JsonPeer.answer(
                    exchange,
                    search(exchange.getRequestURI().getPath(), odoo.take().getLast(), lots)));
            route.runToEnd();
            assertThat(route.summary())
                    .hasSize(22)
                    .contains(
                            "WH/OUT/0 SKIPPED 0 [routes.no-label]",
                            "WH/OUT/20 FAILED 0 [capture.not-released]",
                            "WH/OUT/21 FAILED 0 [routes.unknown-label]");

            BRAND.admin.record("releases", wine.all().in("FR-GES"));
            String receipt = route.receipts().stream()
                    .filter(one -> one.getString("name").equals("WH/OUT/20"))
                    .findFirst()
                    .orElseThrow()
                    .getString("id");
            String retry = "routes/receipts/" + receipt + "/retries";
            MERCHANT.distributor.send("POST", retry).expect(404);
            BRAND.admin.send("POST", retry).expect(204);
            route.runToEnd();
            assertThat(route.summary()).hasSize(22).contains("WH/OUT/20 RECORDED 1 []");
            BRAND.admin.send("POST", retry).expect(404);
            MERCHANT.distributor.record("receipts", wine.items(0, 0).in(TestPartner.REGION));
        }
    }

    @Test
    void aSystemThatIsDownIsAskedWithGrowingPausesAndTheAdministratorsAreTold() {
        try (TestReceiver odoo = new TestReceiver();
                TestRoute route = odooRoute(odoo)) {
            odoo.answer(503);
            assertThat(route.run()).containsExactly("routes.status");
            TestRoute.after(Duration.ofMinutes(1));
            TestRoute.after(Duration.ofMinutes(1));
            assertThat(odoo.take()).hasSize(2);
            assertThat(route.notifications()).isZero();
            TestRoute.after(Duration.ofMinutes(1));
            assertThat(route.notifications()).isOne();

            odoo.answerBy(exchange -> JsonPeer.answer(exchange, "[]"));
            TestRoute.after(Duration.ofMinutes(4));
            assertThat(TestRoute.faults(route.read())).isEmpty();
        }
    }

    private static TestRoute odooRoute(TestReceiver odoo) {
        return TestRoute.of(
                BRAND.admin,
                "odoo",
                "HTTP",
                Body.of("address", odoo.url()).and("database", "shop").and("api-key", "k1"));
    }

    /** One transfer for each lot. */
    private static String search(String path, TestReceiver.Call call, List<String> lots) {
        if (!call.header("authorization").equals("bearer k1")
                || !call.header("x-odoo-database").equals("shop")) {
            return "refused";
        }
        JsonObject asked = JsonFactory.read(call.body());
        return IntStream.range(0, lots.size())
                .skip(asked.getInt("offset", 0))
                .limit(asked.getInt("limit", lots.size()))
                .mapToObj(id -> path.endsWith("/json/2/stock.picking/search_read")
                        ? Body.of("id", id)
                                .and("name", "WH/OUT/" + id)
                                .and("origin", false)
                                .and("write_date", "2027-01-15 08:00:00")
                                .and("partner_id", List.of(7, MERCHANT.organisation.name() + ", Dock 2"))
                        : Body.of("picking_id", List.of(id, ""))
                                .and("lot_id", List.of(id, lots.get(id)))
                                .and("result_package_id", false))
                .map(row -> row.json().toString())
                .collect(Collectors.joining(",", "[", "]"));
    }
}
