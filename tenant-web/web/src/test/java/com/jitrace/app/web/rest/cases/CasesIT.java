package com.jitrace.app.web.rest.cases;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.detection.ShipmentAlertListener;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestTroubles;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Test;

/** Cases, marks and questions by REST, and what each side gets to see. */
class CasesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String SICHUAN = "CN-SC";
    private static final String GUANGDONG = "CN-GD";
    private static final TestBrand BRAND = TestBrand.fresh("Cases");
    private static final TestPartner WEST = distributor("Sichuan trade", SICHUAN);
    private static final TestPartner SOUTH = distributor("Guangdong trade", GUANGDONG);
    private static final AtomicInteger NUMBERS = new AtomicInteger();
    private static final Body WORDS = Body.of("words", "Why?");

    private final String product = BRAND.product("Autumn " + NUMBERS.incrementAndGet());

    private static TestPartner distributor(String name, String region) {
        TestPartner partner = BRAND.newPartner(name);
        partner.authorise(TestPartner.scope("receive", "ship", "sell").and("regions", List.of(region)));
        return partner;
    }

    @Test
    void aDiversionIsWorkedOnWithItsCaseNumbersAndThePartnersAnswer() throws IOException {
        Batch bottles = BRAND.released(product, 12);
        BRAND.admin.record("packings", bottles.items(0, 3));
        WEST.expects(bottles.all());
        WEST.distributor.record("receipts", bottles.all().in(SICHUAN));
        IntStream.range(0, 8).forEach(i -> check(bottles, i, GUANGDONG));
        String path = alert("DIVERSION");

        assertThat(ranges("DIVERSION")).containsExactlyInAnyOrder("0-3", "4-7");
        JsonObject items = only(BRAND.user.list(path + "/items").stream()
                .filter(range -> range.getInt("first") == 0)
                .toList());
        assertThat(items.getString("caseNumber")).isNotEmpty();
        assertThat(items.getString("sender")).isEqualTo(BRAND.organisation.name());
        assertThat(only(BRAND.user.list(path + "/checks")).getInt("checks")).isEqualTo(8);
        assertThat(BRAND.user.get(path + "/items.csv?lang=zh-CN").expect(200).text())
                .contains("箱码", items.getString("caseNumber"), "广东");

        BRAND.admin
                .post(
                        path + "/assignments",
                        Body.of(
                                "account",
                                BRAND.organisation.person(Role.BRAND_USER).accountId()))
                .expect(204);
        BRAND.user.post(path + "/notes", Body.of("words", "A secret doubt")).expect(204);
        BRAND.user
                .upload(path + "/photos?caption=Shelf", "image/png", TestTroubles.photo(40))
                .expect(204);
        BRAND.user.post(path + "/questions", WORDS.and("withItems", true)).expect(204);

        JsonObject question = question(WEST);
        assertThat(question.toString())
                .contains(items.getString("caseNumber"), GUANGDONG)
                .doesNotContain("secret", "Shelf", "BRAND_USER");
        String answers = "questions/" + question.getString("id") + "/answers";
        SOUTH.distributor.post(answers, WORDS).expect(404);
        WEST.distributor.post(answers, Body.of("words", "Sold to a wholesaler")).expect(204);
        assertThat(WEST.distributor.post(answers, WORDS).problem(422)).isEqualTo("ALREADY_ANSWERED");

        assertThat(BRAND.user
                        .post(path + "/decisions", WORDS.and("decision", "COPIED"))
                        .problem(422))
                .isEqualTo("WRONG_DECISION");
        BRAND.user.post(path + "/decisions", WORDS.and("decision", "maybe")).expect(400);
        BRAND.user.post(path + "/decisions", WORDS.and("decision", "CONFIRMED")).expect(204);
        assertThat(BRAND.admin
                        .post(path + "/decisions", WORDS.and("decision", "EXPLAINED"))
                        .problem(422))
                .isEqualTo("ALREADY_DECIDED");

        ApiClient auditor = ApiClient.of(BRAND.organisation.person(Role.AUDITOR));
        List<JsonObject> steps = auditor.get(path + "/case").expect(200).rows("steps");
        assertThat(steps)
                .extracting(step -> step.getString("step"))
                .containsExactly("ASSIGNED", "NOTE", "PHOTO", "ASKED", "ANSWERED", "DECIDED");
        String photo = steps.get(2).getString("subject");
        assertThat(auditor.get(path + "/photos/" + photo).expect(200).header("Content-Type"))
                .isEqualTo("image/jpeg");
        try (PDDocument pdf = Loader.loadPDF(
                auditor.get(path + "/evidence?photo=" + photo).expect(200).bytes())) {
            assertThat(new PDFTextStripper().getText(pdf))
                    .contains("Territory today Sichuan, China", "Sold to a wholesaler", "Shelf")
                    .doesNotContain("secret");
        }
        auditor.post(path + "/notes", WORDS).expect(403);
    }

    @Test
    void aPartnerThatScannedAnothersGoodsLearnsNothingOfThatDelivery() {
        Batch bottles = atWest(3);
        SOUTH.distributor
                .post("sales", Body.codes(bottles.code(1)).in(GUANGDONG))
                .expect(422);
        String path = alert("REFUSED_ATTEMPT");
        assertThat(only(BRAND.user.list(path + "/items")).getString("holder")).isEqualTo(WEST.organisation.name());

        BRAND.user.post(path + "/questions", WORDS.and("withItems", true)).expect(204);

        assertThat(question(SOUTH).toString())
                .contains(bottles.ref())
                .doesNotContain(WEST.organisation.name(), "shippedAt");
    }

    @Test
    void alertsAboutDeliveriesAndLabelsListTheirItems() {
        Batch earlier = BRAND.released(product, 1);
        SOUTH.expects(earlier.all());
        SOUTH.distributor.record("receipts", earlier.all().in("CN-GD"));
        Batch bottles = BRAND.released(product, 6);
        SOUTH.expects(bottles.all());
        APPLICATION.clock().move(Duration.ofDays(3));
        APPLICATION.settleAndPublish();
        APPLICATION.the(ShipmentAlertListener.class).review(BRAND.organisation.id());
        assertThat(ranges("LATE_SHIPMENT")).containsExactly("0-5");

        SOUTH.distributor
                .post(
                        "receipts",
                        Body.codes()
                                .and("count", true)
                                .and("missing", List.of(bottles.ref() + " 0-5"))
                                .in(GUANGDONG))
                .expect(200);
        check(bottles, 2, GUANGDONG);
        assertThat(ranges("NOT_ARRIVED")).containsExactly("0-5");
        assertThat(ranges("MISSING_GOODS_CHECKED")).containsExactly("2-2");

        Batch labels = BRAND.issued(product, 5);
        IntStream.of(0, 1, 3).forEach(i -> check(labels, i, SICHUAN));
        assertThat(ranges("UNRELEASED_GOODS_CHECKED")).containsExactly("0-1", "3-3");
        assertThat(BRAND.user
                        .post(alert("UNRELEASED_GOODS_CHECKED") + "/questions", WORDS.and("withItems", false))
                        .problem(422))
                .isEqualTo("NOBODY_TO_ASK");
    }

    @Test
    void aReportIsFilteredAttachedAndClosed() {
        Batch bottles = atWest(1);
        String path = reported(bottles);
        assertThat(BRAND.user.read(path).getString("what")).contains("with a partner");

        String filter = "reports?kind=UNAUTHORISED_SELLER&q=cheap&product=" + product;
        JsonObject report = only(BRAND.user.list(filter + "&status=NEW"));
        BRAND.user
                .post(path + "/reports", Body.of("report", report.getString("reference")))
                .expect(204);
        assertThat(BRAND.user.list(path + "/reports")).containsExactly(report);
        assertThat(BRAND.user.get("reports?status=new").problem(400)).isEqualTo("STATUS");

        Body closing = Body.of("reports", List.of(report.getString("id"))).and("answer", "Thank you");
        assertThat(TestBrand.shared()
                        .admin
                        .post("reports/closings", closing)
                        .expect(200)
                        .object()
                        .getInt("closed"))
                .isZero();
        assertThat(BRAND.user
                        .post("reports/closings", closing)
                        .expect(200)
                        .object()
                        .getInt("closed"))
                .isOne();
        assertThat(BRAND.user.list(filter + "&status=NEW")).isEmpty();
    }

    @Test
    void onlyItsBrandMarksACodeOrSeesItsCase() {
        Batch bottles = atWest(1);
        String path = reported(bottles);
        Body mark = WORDS.and("item", bottles.code(0)).and("mark", "COPIED");
        ApiClient stranger = TestBrand.fresh("Stranger").admin;

        Map.of(stranger, 404, WEST.distributor, 403, BRAND.clerk, 403).forEach((client, status) -> {
            Stream.of("case", "items", "items.csv", "checks", "reports", "evidence", "photos/" + "0".repeat(64))
                    .forEach(part -> client.get(path + "/" + part).expect(status));
            client.post(path + "/notes", WORDS).expect(status);
            client.post(path + "/assignments", Body.of("account", "")).expect(status);
            client.post(path + "/reports", Body.of("report", "A")).expect(status);
            client.upload(path + "/photos", "image/png", TestTroubles.photo(40)).expect(status);
            client.post(path + "/questions", WORDS.and("withItems", true)).expect(status);
            client.post(path + "/decisions", WORDS.and("decision", "EXPLAINED")).expect(status);
            client.post("marks", mark).expect(status);
            client.get("marks?item=" + bottles.code(0)).expect(status);
        });
        assertThat(bottles.state(0)).isEqualTo("OPEN");

        BRAND.user.post("marks", mark).expect(204);
        assertThat(bottles.state(0)).isEqualTo("REPEATED");
        assertThat(BRAND.user.read("marks?item=" + bottles.ref() + "/0").getString("mark"))
                .isEqualTo("COPIED");
    }

    private Batch atWest(int count) {
        Batch bottles = BRAND.released(product, count);
        WEST.expects(bottles.all());
        WEST.distributor.record("receipts", bottles.all().in(SICHUAN));
        return bottles;
    }

    private String reported(Batch bottles) {
        ApiClient.VISITOR
                .post(
                        "items/" + bottles.gtin() + "/" + bottles.code(0) + "/reports",
                        Body.of("kind", "UNAUTHORISED_SELLER")
                                .and("shop", "Cheap Bottles")
                                .in("CN-BJ"))
                .expect(201);
        return alert("CONSUMER_REPORT");
    }

    private static void check(Batch batch, int index, String region) {
        CheckVisitorData phone = new CheckVisitorData(
                "2001:db9:" + Integer.toHexString(NUMBERS.incrementAndGet()) + "::1", "Mozilla/5.0 (phone)", true);
        APPLICATION
                .the(VerdictService.class)
                .check(Optional.empty(), batch.code(index), CheckLocation.named(region), phone);
    }

    /** The path of the open alert of this kind about the test's product. */
    private String alert(String kind) {
        APPLICATION.deliverEvents();
        return "alerts/"
                + only(BRAND.user.list("alerts").stream()
                                .filter(alert -> alert.getString("product").equals(product)
                                        && alert.getString("kind").equals(kind))
                                .toList())
                        .getInt("id");
    }

    private List<String> ranges(String kind) {
        return BRAND.user.list(alert(kind) + "/items").stream()
                .map(range -> range.getInt("first") + "-" + range.getInt("last"))
                .toList();
    }

    private static JsonObject question(TestPartner partner) {
        return only(partner.distributor.list("questions"));
    }

    private static JsonObject only(List<JsonObject> rows) {
        assertThat(rows).hasSize(1);
        return rows.getFirst();
    }
}
