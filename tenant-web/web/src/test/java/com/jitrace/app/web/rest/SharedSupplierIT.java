package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.merkle.Hash;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two manufacturers have the same supplier. Each gets the records, files and quality notices of its own parts, and learns nothing of the other's. */
@Tag("deep-rest")
class SharedSupplierIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestBrand RIVAL = TestBrand.fresh("Quokka");
    private static final long HEIGHT_BEFORE = PublicLog.height();
    private static final TestOrganisation FOUNDRY =
            TestOrganisation.partner(APPLICATION, "Shared foundry", BRAND.organisation, RIVAL.organisation);
    private static final TestSupply OURS = TestSupply.drawn(BRAND, new TestPartner(BRAND, FOUNDRY), 6);
    private static final TestSupply THEIRS = TestSupply.drawn(RIVAL, new TestPartner(RIVAL, FOUNDRY), 6);
    private static final ApiClient SUPPLIER = OURS.maker().supplier;
    private static final String NOBODY = "0123456789abcdef".repeat(2);
    private static final Body RECALL = Body.of("reason", "It can crack").and("remedy", "Bring it back");

    @BeforeAll
    static void deliverOnePartToEach() {
        for (TestSupply supply : List.of(OURS, THEIRS)) {
            deliver(supply, 0, "SHARED-0");
        }
    }

    @Test
    void theOtherManufacturersIdsAreAnsweredLikeUnknownOnes() {
        Batch parts = OURS.parts();
        String party = OURS.maker().party;
        String file = SUPPLIER.csv("partrecords/imports", "code,length [mm]", parts.code(5) + ",10")
                .expect(201)
                .object()
                .getString("id");

        assertThat(BRAND.admin.get("trace/back?of=SHARED-0").text())
                .contains(parts.ref() + "/0")
                .doesNotContain(THEIRS.parts().ref() + "/");
        assertThat(answersToTheRival(party, parts.product(), parts.code(0), file))
                .isEqualTo(answersToTheRival(NOBODY, NOBODY, Batch.UNKNOWN_CODE, NOBODY));
        for (String list : List.of("parts", "allotments", "products", "batches")) {
            assertThat(RIVAL.admin.get(list).expect(200).text())
                    .doesNotContain(parts.product(), '"' + parts.ref() + '"', party);
        }
        List.of("supplies", "supplies/draws", "delegations")
                .forEach(list -> RIVAL.admin.get(list).expect(403));
    }

    private static List<String> answersToTheRival(String party, String product, String code, String file) {
        ApiClient rival = RIVAL.admin;
        String ref = code.substring(0, 5);
        Body supply = Body.of("party", party).and("product", product);
        return Stream.of(
                        rival.get("parts/" + product),
                        rival.post("parts/" + product, Body.of("tracing", "PIECE")),
                        rival.post("allotments", supply.and("codes", 0)),
                        rival.post("partrecords", OURS.record(0, "x").and("code", code)),
                        rival.get("partrecords/" + ref + "/0"),
                        rival.get("partrecords/imports/" + file),
                        rival.post("partrecords/imports/" + file + "/commits", Body.EMPTY),
                        rival.post("supplies/draws/" + ref + "/lists", Body.EMPTY),
                        rival.post("supplies/draws", supply.and("count", 1)),
                        rival.post("shipments", Body.codes(code).and("to", "f".repeat(32))))
                .map(reply -> reply.status() + " "
                        + reply.text().replaceAll(String.join("|", code, party, product, file, ref), "ID"))
                .toList();
    }

    @Test
    void theSupplierCannotMixItsCustomers() {
        SUPPLIER.post(
                        "supplies/draws",
                        Body.of("party", THEIRS.maker().party)
                                .and("product", OURS.parts().product())
                                .and("count", 1))
                .expect(404);
        assertThat(SUPPLIER.csv(
                                "partrecords/imports",
                                "code,length [mm]",
                                THEIRS.parts().code(5) + ",10",
                                OURS.parts().code(5) + ",10")
                        .text())
                .contains("OTHER_PART");
    }

    @Test
    void theChainShowsTwoPartiesWithNothingInCommon() {
        PublicLog log = PublicLog.after(HEIGHT_BEFORE);
        assertThat(log.apart(marks(log, OURS), marks(log, THEIRS))).isPositive();
        assertThat(List.of(
                        FOUNDRY.name(),
                        "SHARED-0",
                        "Shaft",
                        OURS.parts().code(0),
                        THEIRS.parts().code(0)))
                .noneMatch(log::contains);
    }

    private static Set<String> marks(PublicLog log, TestSupply supply) {
        Set<String> marks = log.marksOf(supply.maker().party);
        marks.addAll(List.of(supply.parts().product(), '"' + supply.parts().ref() + '"'));
        return marks;
    }

    @Test
    void aDrawingIsGivenOnlyToTheSupplierOfItsPartNumber() throws IOException {
        String product = TestSupply.drawn(BRAND, OURS.maker(), 1).parts().product();
        String party = OURS.maker().party;
        String hash = upload(BRAND.admin, "Drawing");
        BRAND.admin.get("partfiles/" + hash).expect(404);
        BRAND.admin.send("POST", "partfiles", "application/pdf", "no document").expect(415);

        Body drawing = Body.of("kind", "DRAWING").and("title", "Sheet 1").and("sha256", hash);
        BRAND.admin
                .post("parts/" + product, Body.of("tracing", "PIECE").and("attachments", List.of(drawing)))
                .expect(200);

        String path = "partfiles/%s/%s/%s";
        assertDownload(BRAND.admin.get("partfiles/" + hash), hash);
        assertDownload(SUPPLIER.get(path.formatted(party, product, hash)), hash);
        SUPPLIER.get(path.formatted(THEIRS.maker().party, product, hash)).expect(404);
        SUPPLIER.get(path.formatted(party, OURS.parts().product(), hash)).expect(404);
        SUPPLIER.get(path.formatted(party, product, "0".repeat(64))).expect(404);
        SUPPLIER.get("partfiles/" + hash).expect(404);
        RIVAL.admin.get("partfiles/" + hash).expect(404);
        BRAND.admin.get(path.formatted(party, product, hash)).expect(403);
    }

    @Test
    void aCertificateComesWithItsPart() throws IOException {
        String hash = upload(SUPPLIER, "Certificate");
        SUPPLIER.record("partrecords", OURS.record(1, "SHARED-1").and("certificate", hash));
        assertDownload(SUPPLIER.get("partfiles/" + hash), hash);
        BRAND.admin.get("partfiles/" + hash).expect(404);

        OURS.maker().delivers(OURS.parts().items(1, 1));

        assertDownload(BRAND.admin.get("partfiles/" + hash), hash);
        RIVAL.admin.get("partfiles/" + hash).expect(404);
    }

    @Test
    void aNoticeReachesEachManufacturerOnceWhenItsPartIsShipped() {
        deliver(OURS, 2, "SHARED-2");
        SUPPLIER.record("partrecords", THEIRS.record(2, "SHARED-2"));
        giveNotice(SUPPLIER, "ZZZZZ/0-9").expect(404);
        giveNotice(OURS.maker().distributor, "SHARED-2").expect(403);

        JsonObject given = giveNotice(SUPPLIER, "SHARED-2").expect(201).object();
        assertThat(given.getInt("items")).isEqualTo(2);
        String ours = receivedNotice(OURS, 2);
        assertThat(RIVAL.admin.list("quality-notices")).isEmpty();

        THEIRS.maker().delivers(THEIRS.parts().items(2, 2));
        retryEvents();
        assertThat(receivedNotice(THEIRS, 2)).isNotEqualTo(ours);

        forgetDeliveriesAsInACrash();
        retryEvents();
        assertThat(SUPPLIER.get("quality-notices/" + given.getString("id"))
                        .expect(200)
                        .text())
                .doesNotContain("\"at\":0");
        assertThat(RIVAL.admin.list("quality-notices")).hasSize(1);
        assertThat(RIVAL.admin.get("notices").text()).containsOnlyOnce("quality.told");
        assertThat(RIVAL.admin.get("events?type=quality.notice-received").text())
                .containsOnlyOnce("\"severity\":\"");
    }

    @Test
    void aNoticeIsHeldOnceRecalledAfterARefusalAndClosed() {
        deliver(OURS, 3, "SHARED-3");
        giveNotice(SUPPLIER, "SHARED-3").expect(201);
        String notice = receivedNotice(OURS, 3);
        Body closing = Body.of("words", "All are back");

        BRAND.admin.post(notice + "/holds", Body.EMPTY).expect(200);
        assertThat(BRAND.admin.post(notice + "/holds", Body.EMPTY).faults()).containsExactly("quality.held-already");
        TestGate.assertDecision(
                TestGate.open(BRAND, OURS.parts().product()).scan(OURS.parts().code(3)), "QUARANTINE", "ON_HOLD");

        String declined = askRecall(notice).getFirst();
        assertThat(BRAND.admin.post(notice + "/recalls", RECALL).faults())
                .containsExactly("quality.recall-asked-already");
        BRAND.secondAdmin
                .post("approvals/" + declined + "/decisions", Body.of("approve", false))
                .expect(200);
        askRecall(notice).forEach(BRAND::approve);

        BRAND.admin.post(notice + "/closings", closing).expect(200);
        assertThat(BRAND.admin.post(notice + "/closings", closing).faults()).containsExactly("quality.closed-already");
        assertThat(BRAND.admin.post(notice + "/recalls", RECALL).faults()).containsExactly("quality.closed-already");
        assertThat(BRAND.admin.get(notice).rows("steps"))
                .map(step -> step.getString("state"))
                .containsExactly("HELD", "RECALL_ASKED", "RECALL_ASKED", "CLOSED");
    }

    @Test
    void aNoticeAboutABuiltInPartRecallsOnlyTheItemThatHasIt() {
        deliver(OURS, 4, "SHARED-4");
        TestGate.assertDecision(
                TestGate.open(BRAND, OURS.parts().product()).scan(OURS.parts().code(4)), "ACCEPT");
        Batch pumps = BRAND.released(BRAND.product("Pump"), 2);
        Body line = Body.of("part", OURS.parts().product()).and("quantity", 1).and("tracing", "PIECE");
        BRAND.admin
                .post("assemblies/bills/" + pumps.product(), Body.of("lines", List.of(line)))
                .expect(201);
        BRAND.admin.record(
                "assemblies",
                Body.of("item", pumps.code(0))
                        .and("parts", List.of(OURS.parts().code(4)))
                        .in("DE-BY"));

        giveNotice(SUPPLIER, "SHARED-4").expect(201);
        askRecall(receivedNotice(OURS, 4)).forEach(BRAND::approve);

        assertThat(List.of(pumps.state(0), pumps.state(1))).containsExactly("RECALLED", "OPEN");
        assertThat(pumps.verdict(0).toString()).contains("It can crack", "Bring it back");
    }

    private static void deliver(TestSupply supply, int index, String serial) {
        SUPPLIER.record("partrecords", supply.record(index, serial));
        supply.maker().delivers(supply.parts().items(index, index));
    }

    private static Reply giveNotice(ApiClient who, String goods) {
        return who.post(
                "quality-notices",
                Body.of("of", goods)
                        .and("words", "Cracks")
                        .and("remedy", "Do not fit it")
                        .and("severity", "CRITICAL"));
    }

    /** The path of the manufacturer's copy, which must name this part alone, and no author. */
    private static String receivedNotice(TestSupply supply, int index) {
        List<JsonObject> copies = supply.brand().admin.list("quality-notices").stream()
                .filter(row -> row.toString().contains("SHARED-" + index))
                .toList();
        assertThat(copies).map(row -> row.getString("by")).containsExactly("");
        String path = "quality-notices/" + copies.getFirst().getString("id");
        assertThat(supply.brand().admin.read(path).getJsonArray("items").getValuesAs(JsonString::getString))
                .containsExactly(supply.parts().ref() + "/" + index);
        return path;
    }

    private static List<String> askRecall(String notice) {
        return BRAND.admin
                .post(notice + "/recalls", RECALL)
                .expect(200)
                .object()
                .getJsonArray("approvals")
                .getValuesAs(JsonString::getString);
    }

    private static void retryEvents() {
        APPLICATION.clock().move(Duration.ofMinutes(1));
        APPLICATION.upkeep();
        APPLICATION.deliverEvents();
    }

    /** The manufacturers' rows were written, and the supplier's were not. */
    private static void forgetDeliveriesAsInACrash() {
        TestSessions.inTransaction(FOUNDRY.id(), session -> {
            Sql.of("UPDATE quality_notice_telling SET told_at = 0").execute(session);
            Sql.of("UPDATE event_cursor SET number = 0 WHERE subscriber = 'quality-notice-copies'")
                    .execute(session);
            return true;
        });
        APPLICATION.the(WorkRunner.class).wake(WorkKind.EVENTS, FOUNDRY.id());
    }

    private static String upload(ApiClient who, String title) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (PDDocument pdf = new PDDocument()) {
            pdf.addPage(new PDPage());
            pdf.getDocumentInformation().setTitle(title);
            pdf.save(file);
        }
        return who.upload("partfiles", "application/pdf", file.toByteArray())
                .expect(201)
                .object()
                .getString("sha256");
    }

    private static void assertDownload(Reply reply, String hash) {
        assertThat(Hash.over(reply.expect(200).bytes()).hex()).isEqualTo(hash);
        assertThat(reply.header("Content-Type")).isEqualTo("application/pdf");
        assertThat(reply.header("Content-Disposition")).startsWith("attachment");
    }
}
