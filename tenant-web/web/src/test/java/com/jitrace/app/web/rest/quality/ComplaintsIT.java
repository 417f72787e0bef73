package com.jitrace.app.web.rest.quality;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.purchasing.SupplierRatingQueries;
import com.jitrace.app.supply.quality.ComplaintService;
import com.jitrace.app.supply.trace.AffectedProductService;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import com.jitrace.app.web.rest.TestFoundry;
import com.jitrace.app.web.rest.TestSupply;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.SampleFiles;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestConsole;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A customer complains about a battery pack, whose cells came on the sheet of a supplier that never signs in. */
@Tag("deep-rest")
class ComplaintsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Pack works");
    private static final TestPartner BIKES = BRAND.partner();
    private static final TestPartner SCOOTERS = BRAND.newPartner("Scooters");
    private static final ApiClient RIVAL = TestBrand.shared().admin;
    private static final Body MEASURES = Body.of("containment", "库存已隔离\n在途货物已拦截")
            .and("rootCause", "极耳焊接参数漂移")
            .and("correctiveAction", "更换焊头");
    private static final Body ANSWER =
            Body.of("accepted", true).and("words", "Our weld").and("measures", MEASURES);

    private final Batch packs = BRAND.released(BRAND.product("电池包 48V"), 5);
    private final String lot = "C" + packs.ref();
    private final TestFoundry cells = TestFoundry.listed(BRAND, false, "LOT");

    @BeforeAll
    static void authoriseTheSecondCustomer() {
        SCOOTERS.authorise(TestPartner.scope("receive", "ship"));
    }

    @Test
    void aPacksComplaintLeadsToItsLotTheOtherCustomersAndTheSuppliersAnswer() throws IOException {
        buildPacks(2_000);
        BIKES.expects(packs.items(0, 0).and("advice", Body.of("order", "PO-B1")));
        BIKES.distributor.record("receipts", packs.items(0, 0));
        SCOOTERS.expects(
                packs.items(1, 2).and("advice", Body.of("order", "PO-S7").and("despatch", "DN-" + lot)));
        SCOOTERS.expects(packs.items(4, 4).and("advice", Body.of("order", "PO-OTHER-LOT")));
        String notice = notice(packs.code(0));
        BRAND.user
                .post(
                        notice + "/assignment",
                        Body.of("customer", BIKES.organisation.name())
                                .and("team", "质量部，采购部")
                                .and("due", inDays(14)))
                .expect(200);
        attach(notice, "鼓包.png", SampleFiles.picture(0x336699), true);
        assertThat(BRAND.user.post(notice + "/claims", Body.EMPTY).faults())
                .containsExactly("quality.send.NO_SUPPLIER");

        List<JsonObject> inside = BRAND.user.list(notice + "/lots");
        assertThat(inside)
                .map(one -> one.getString("number") + " " + one.getInt("items"))
                .containsExactly(lot + " 4");
        BRAND.user.post(notice + "/holds", Body.EMPTY).expect(200);
        assertThat(score()).isEmpty();
        BRAND.user
                .post(notice + "/goods", Body.of("of", inside.getFirst().getString("of")))
                .expect(200);

        assertThat(packs.verdict(3).toString())
                .as("the hold follows the notice")
                .contains("status.held");
        assertThat(packs.verdict(4).toString()).doesNotContain("status.held");
        assertThat(score()).as("2,000 of 2,500 are held").contains(20);
        assertThat(products(lot))
                .containsExactlyInAnyOrder(
                        packs.ref() + "/0 " + BIKES.organisation.name() + " PO-B1",
                        packs.ref() + "/1-2 " + SCOOTERS.organisation.name() + " PO-S7",
                        packs.ref() + "/3  ");
        assertThat(BRAND.user.get("trace/affected?of=" + lot).text()).contains(",PO-S7,DN-" + lot);

        String link = link(claim(notice));
        assertThat(ApiClient.VISITOR.open(link).expect(200).text())
                .contains(lot, "2,000", "Swollen &lt;cell&gt;", "鼓包.png")
                .doesNotContain(BIKES.organisation.name(), packs.code(0));
        assertThat(answer(link, "", SampleFiles.document("8D")).expect(422).text())
                .contains("Write your name", "焊头磨损");
        assertThat(answer(link, "李工", new byte[] {1, 2, 3}).status()).isEqualTo(422);
        answer(link, "李工", SampleFiles.document("8D")).expect(200);
        ApiClient.VISITOR.open(link).expect(404);
        assertThat(BRAND.user.get("notices").text()).contains("quality.answered");
        BRAND.user.post(notice + "/measures", MEASURES).expect(200);
        BRAND.user.post(notice + "/measures", Body.of("prevention", "来料增加拉力抽检")).expect(200);
        BRAND.admin.post(notice + "/closings", Body.of("words", "已更换，感谢小组")).expect(200);

        assertThat(report(notice, "?lang=zh-CN&customers=true"))
                .containsSubsequence(
                        "8D报告",
                        "D1",
                        "质量部",
                        "D2",
                        lot,
                        "D3",
                        "在途货物已拦截",
                        "D4",
                        "极耳焊接参数漂移",
                        "焊头磨损",
                        "D5",
                        "D6",
                        "D7",
                        "拉力抽检",
                        "D8",
                        "8d.pdf",
                        "李工",
                        "感谢小组",
                        "追溯结果",
                        "2,000",
                        "PO-S7")
                .doesNotContain("PO-OTHER-LOT", packs.code(0));
        assertThat(report(notice, ""))
                .contains("Root cause", "PO-B1")
                .doesNotContain("PO-S7", SCOOTERS.organisation.name());
        assertThat(BRAND.user.post(notice + "/measures", MEASURES).faults()).containsExactly("quality.closed-already");
    }

    @Test
    void goodsThatCameBackOrWereNeverSentHaveNoCustomer() {
        buildPacks(16);
        SCOOTERS.holds(packs.items(0, 1));
        SCOOTERS.distributor.record("shipments", packs.items(0, 1).and("to", BRAND.party));
        BRAND.user.record("receipts", packs.items(0, 1));
        BIKES.expects(packs.items(1, 1).and("advice", Body.of("order", "PO-2")));

        assertThat(products(lot))
                .containsExactly(
                        packs.ref() + "/1 " + BIKES.organisation.name() + " PO-2",
                        packs.ref() + "/0  ",
                        packs.ref() + "/2-3  ");
        assertThat(products(packs.code(1))).containsExactly(packs.ref() + "/1 " + BIKES.organisation.name() + " PO-2");
    }

    @Test
    void aLinkEndsWithANewOneItsMakerAnEnteredAnswerAndTheNotice() {
        enterCells(4);
        String notice = notice(lot);
        String secret = attach(notice, "letter.pdf", SampleFiles.document("letter"), false);
        String shared = attach(notice, "photo.png", SampleFiles.picture(0x112233), true);
        String claim = claim(notice);
        String first = link(claim);
        assertThat(ApiClient.VISITOR.open(first).text()).contains("photo.png").doesNotContain("letter.pdf");
        ApiClient.VISITOR.open(first, "&file=" + shared).expect(200);
        ApiClient.VISITOR.open(first, "&file=" + secret).expect(404);
        RIVAL.send("DELETE", notice + "/files/" + shared).expect(404);
        BRAND.user.send("DELETE", notice + "/files/" + shared).expect(204);
        ApiClient.VISITOR.open(first, "&file=" + shared).expect(404);
        RIVAL.post(claim + "/links", Body.EMPTY).expect(404);
        RIVAL.post(claim + "/answers", ANSWER).expect(404);

        SignedInUser buyer = BRAND.organisation.anotherPerson(Role.BRAND_USER);
        String ofBuyer = link(ApiClient.of(buyer), claim);
        ApiClient.VISITOR.open(first).expect(404);
        ApiClient.VISITOR.open(ofBuyer).expect(200);
        BRAND.admin.post("people/" + buyer.accountId() + "/disablings", Body.EMPTY);
        ApiClient.VISITOR.open(ofBuyer).expect(404);

        String last = link(claim);
        BRAND.user.post(claim + "/answers", ANSWER).expect(204);
        ApiClient.VISITOR.open(last).expect(404);
        BRAND.user.post(claim + "/answers", ANSWER.and("words", "Corrected")).expect(204);
        assertThat(BRAND.user
                        .list(notice + "/claims")
                        .getFirst()
                        .getJsonObject("answer")
                        .toString())
                .contains("ENTERED", "Corrected", "更换焊头");

        String other = notice(lot);
        String unanswered = link(claim(other));
        BRAND.admin.post(other + "/closings", Body.of("words", "No fault")).expect(200);
        ApiClient.VISITOR.open(unanswered).expect(404);
    }

    @Test
    void anAddedLotJoinsAnUnansweredClaimButNotAnAnsweredOne() {
        enterCells(4);
        String notice = notice(lot);
        String claim = claim(notice);
        BRAND.user.post(notice + "/goods", Body.of("of", lot + "B")).expect(200);

        assertThat(BRAND.user.list(notice + "/claims").getFirst().getString("lots"))
                .isEqualTo(lot + ", " + lot + "B");
        assertThat(BRAND.user.post(notice + "/goods", Body.of("of", lot)).faults())
                .containsExactly("quality.add.known");
        BRAND.user.post(claim + "/answers", ANSWER).expect(204);
        cells.send("lot,quantity,wall", lot + "C,2,12").expect(200);
        APPLICATION.settleAndPublish();
        assertThat(BRAND.user.post(notice + "/goods", Body.of("of", lot + "C")).faults())
                .containsExactly("quality.add.answered");
    }

    @Test
    void aSupplierWithAnAccountAnswersWithTheSameFieldsAndHasTheLastWord() {
        TestPartner forge = BRAND.newPartner("Forge");
        TestSupply supply = TestSupply.drawn(BRAND, forge, 1);
        forge.supplier.record("partrecords", supply.record(0, "S0").and("lot", lot));
        forge.delivers(supply.parts().all());
        String notice = notice(lot);
        String secret = attach(notice, "letter.pdf", SampleFiles.document("letter"), false);
        String shared = attach(notice, "crack.png", SampleFiles.picture(0x445566), true);
        String claim = claim(notice);
        String own = "claims" + claim.substring(claim.lastIndexOf('/'));
        forge.supplier.get(own + "/files/" + shared).expect(200);
        forge.supplier.get(own + "/files/" + secret).expect(404);
        BIKES.supplier.get(own + "/files/" + shared).expect(404);
        assertThat(forge.supplier
                        .post(
                                own + "/answers",
                                ANSWER.and("file", Body.of("sha256", secret).and("name", "x")))
                        .faults())
                .containsExactly("quality.answer.FILE");
        BRAND.user.post(claim + "/answers", ANSWER).expect(204);

        byte[] report = SampleFiles.document("own 8D");
        String hash = SampleFiles.upload(forge.supplier, report);
        forge.supplier
                .post(
                        own + "/answers",
                        ANSWER.and("accepted", false)
                                .and("file", Body.of("sha256", hash).and("name", "8d.pdf")))
                .expect(204);

        assertThat(BRAND.user.list(notice + "/claims").getFirst().toString())
                .contains("DECLINED", "ACCOUNT", "更换焊头", "8d.pdf");
        BRAND.user.get("partfiles/" + hash).expect(200);
        assertThat(BRAND.user.post(claim + "/answers", ANSWER).faults()).containsExactly("quality.answer.NOT_OPEN");
    }

    @Test
    void anOverdueNoticeIsATaskOfItsOwnerAndTheAdministrators() {
        String notice = notice(packs.ref() + "/0");
        SignedInUser owner = BRAND.organisation.anotherPerson(Role.BRAND_USER);
        String id = notice.substring(notice.indexOf('/') + 1);
        assertThat(BRAND.user
                        .post(notice + "/assignment", Body.of("owner", "nobody"))
                        .faults())
                .containsExactly("quality.assign.owner");
        assertThat(BRAND.user
                        .post(notice + "/assignment", Body.of("due", "0027-01-31"))
                        .faults())
                .containsExactly("quality.assign.day");
        BRAND.user
                .post(
                        notice + "/assignment",
                        Body.of("owner", owner.accountId()).and("due", inDays(0)))
                .expect(200);
        assertThat(ApiClient.of(owner).get("notices").text()).contains("quality.assigned");
        assertThat(tasks()).noneMatch(task -> task.link().endsWith(id));

        BRAND.user.post(notice + "/assignment", Body.of("due", inDays(-1))).expect(200);

        assertThat(tasks())
                .anyMatch(task ->
                        task.link().endsWith(id) && task.urgent() && task.what().contains(inDays(-1)));
        assertThat(BRAND.organisation.as(
                        Role.BRAND_USER,
                        () -> APPLICATION.the(ComplaintService.class).listOverdue(LocalDate.parse(inDays(0)))))
                .as("a colleague's")
                .noneMatch(late -> late.noticeId().equals(id));
        BRAND.admin.post(notice + "/closings", Body.of("words", "Done")).expect(200);
        assertThat(tasks()).noneMatch(task -> task.link().endsWith(id));
    }

    private static List<Todo> tasks() {
        return TestConsole.at(
                BRAND,
                "home.xhtml",
                () -> APPLICATION
                        .the(TodoSource.class)
                        .forPerson(APPLICATION.the(CurrentUser.class).required()));
    }

    /** This test's lot, and a second one of 500. */
    private void enterCells(int count) {
        BRAND.admin
                .post(
                        "allotments",
                        Body.of("party", cells.party())
                                .and("product", cells.part())
                                .and("codes", 3_000))
                .expect(200);
        cells.send("lot,quantity,wall", lot + "," + count + ",12", lot + "B,500,12")
                .expect(200);
        APPLICATION.settleAndPublish();
    }

    /** Packs 0 to 3 have four cells of this test's lot each, and pack 4 has four of the second. */
    private void buildPacks(int cellCount) {
        enterCells(cellCount);
        for (String number : List.of(lot, lot + "B")) {
            ItemNumberRange some = origin(number).items().getFirst();
            BRAND.user.record(
                    "receipts", new Batch(some.ref().value(), "", "", List.of()).items(some.first(), some.last()));
        }
        Body line = Body.of("part", cells.part()).and("quantity", 4).and("tracing", "LOT");
        BRAND.admin
                .post("assemblies/bills/" + packs.product(), Body.of("lines", List.of(line)))
                .expect(201);
        APPLICATION.settleAndPublish();
        IntStream.range(0, 5)
                .forEach(pack -> BRAND.user.record(
                        "assemblies",
                        Body.of("item", packs.code(pack))
                                .and(
                                        "counted",
                                        List.of(Body.of("lot", pack < 4 ? lot : lot + "B")
                                                .and("quantity", 4)))));
    }

    private static TraceOrigin origin(String of) {
        return BRAND.organisation
                .as(Role.BRAND_USER, () -> APPLICATION.the(TraceService.class).find(of))
                .orElseThrow();
    }

    private static List<String> products(String of) {
        TraceOrigin origin = origin(of);
        return BRAND
                .organisation
                .as(
                        Role.BRAND_USER,
                        () -> APPLICATION.the(AffectedProductService.class).list(origin))
                .rows()
                .stream()
                .map(row -> row.items().name() + " " + row.delivery().customer() + " "
                        + row.delivery().order())
                .toList();
    }

    private Optional<Integer> score() {
        return BRAND
                .organisation
                .as(
                        Role.BRAND_USER,
                        () -> APPLICATION.the(SupplierRatingQueries.class).all())
                .stream()
                .filter(figures -> figures.partner().equals(cells.name()))
                .findFirst()
                .orElseThrow()
                .score();
    }

    private static String notice(String of) {
        Body fault = Body.of("of", of)
                .and("words", "Swollen <cell>")
                .and("remedy", "查明原因")
                .and("severity", "MAJOR");
        return "quality-notices/"
                + BRAND.user.post("quality-notices", fault).expect(201).object().getString("id");
    }

    private static String claim(String notice) {
        return notice + "/claims/"
                + BRAND.user
                        .post(notice + "/claims", Body.EMPTY)
                        .expect(201)
                        .rows()
                        .getFirst()
                        .getString("id");
    }

    private static String attach(String notice, String name, byte[] file, boolean forSuppliers) {
        String hash = SampleFiles.upload(BRAND.user, file);
        BRAND.user
                .post(
                        notice + "/files",
                        Body.of("sha256", hash).and("name", name).and("forSuppliers", forSuppliers))
                .expect(200);
        return hash;
    }

    private static String link(String claim) {
        return link(BRAND.user, claim);
    }

    private static String link(ApiClient person, String claim) {
        return person.post(claim + "/links", Body.EMPTY)
                .expect(200)
                .object()
                .getString("url")
                .replaceFirst("https?://[^/]+", "");
    }

    private static Reply answer(String link, String name, byte[] document) {
        String part = "--boundary\r\nContent-Disposition: form-data; name=\"%s\"%s\r\n\r\n";
        ByteArrayOutputStream form = new ByteArrayOutputStream();
        Map.of(
                        "secret",
                        link.replaceFirst(".*#", ""),
                        "name",
                        name,
                        "decision",
                        "accept",
                        "words",
                        "确认是我方问题",
                        "rootCause",
                        "焊头磨损")
                .forEach((field, value) ->
                        form.writeBytes((part.formatted(field, "") + value + "\r\n").getBytes(StandardCharsets.UTF_8)));
        form.writeBytes(part.formatted("document", "; filename=\"8d.pdf\"").getBytes(StandardCharsets.UTF_8));
        form.writeBytes(document);
        form.writeBytes("\r\n--boundary--\r\n".getBytes(StandardCharsets.UTF_8));
        return ApiClient.VISITOR.upload(
                link.replaceFirst("#.*", ""), "multipart/form-data; boundary=boundary", form.toByteArray());
    }

    private static String report(String notice, String query) throws IOException {
        byte[] bytes = BRAND.user.get(notice + "/report" + query).expect(200).bytes();
        try (PDDocument pdf = Loader.loadPDF(bytes)) {
            return new PDFTextStripper().getText(pdf);
        }
    }

    private static String inDays(int days) {
        return LocalDate.ofInstant(APPLICATION.clock().instant(), ZoneOffset.UTC)
                .plusDays(days)
                .toString();
    }
}
