package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.UnfinishedWorkTracker;
import com.jitrace.app.supply.dossier.DossierService;
import com.jitrace.app.supply.receiving.GateFeedbackService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestRules;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Dossiers;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.SampleFiles;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.merkle.Hash;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pump maker that takes no casting without its certificate, and two foundries. */
@Tag("deep-rest")
class AttachmentsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Pumps");
    private static final TestPartner FOUNDRY = BRAND.newPartner("Foundry");
    private static final TestPartner RIVAL = BRAND.newPartner("Rival");

    private final TestSupply supply = TestSupply.drawn(BRAND, FOUNDRY, 4);
    private final Batch castings = supply.parts();
    private final String heat = "H-" + castings.ref();
    private final byte[] pdf = SampleFiles.document(heat);
    private final String hash = Hash.over(pdf).hex();

    @BeforeAll
    static void requireCertificates() {
        TestRules.publish(BRAND.organisation.person(Role.BRAND_ADMIN), """
                {"format":1,"name":"Pumps",
                 "files":[{"id":"en10204","label":"EN 10204 certificate","certificate":true},{"id":"report","label":"Report","bySuppliers":true},
                          {"id":"approval","label":"Approval"}],
                 "rules":[{"id":"no-certificate","at":["gate","build-in"],"require":[["file.en10204","set"]],"effect":"stop","text":"No certificate."},
                          {"id":"no-report","at":["sell"],"require":[["file.report","set"]],"effect":"stop","text":"No report."}]}""");
    }

    private static void deliver(TestSupply parts, int index, Body record) {
        parts.maker().supplier.record("partrecords", record);
        parts.maker().delivers(parts.parts().items(index, index));
    }

    private static Reply attach(ApiClient sender, String kind, byte[] file, Body subject) {
        return sender.post(
                "attachments",
                subject.and("kind", kind)
                        .and("sha256", SampleFiles.upload(sender, file))
                        .and("name", "C:\\cert.pdf"));
    }

    private static void anchor() {
        APPLICATION.settleAndPublish();
        APPLICATION.clock().move(UnfinishedWorkTracker.LOOK_EACH);
        APPLICATION.upkeep();
    }

    private static List<String> files(JsonObject scan) {
        return Reply.rows(scan.getJsonObject("onRecord"), "files").stream()
                .map(file -> file.getString("sha256"))
                .toList();
    }

    @Test
    void aHeatsCertificateCountsForItsMakersPartsOfEachPartNumberAndIsInTheirDossiers() throws IOException {
        TestSupply covers = TestSupply.drawn(BRAND, FOUNDRY, 1);
        TestSupply ofRival = TestSupply.drawn(BRAND, RIVAL, 1);
        deliver(supply, 0, supply.record(0, "A").and("lot", heat));
        deliver(supply, 1, supply.record(1, "B").and("lot", heat));
        deliver(supply, 2, supply.record(2, "C").and("lot", "other"));
        deliver(covers, 0, covers.record(0, "D").and("lot", heat.toLowerCase(Locale.ROOT)));
        deliver(ofRival, 0, ofRival.record(0, "E").and("lot", heat));
        TestGate gate = TestGate.open(BRAND, castings.product());
        TestGate.assertDecision(gate.scan(castings.code(0)), "QUARANTINE", "AGAINST_RULE");

        attach(FOUNDRY.supplier, "en10204", pdf, Body.of("heat", heat)).expect(200);

        JsonObject accepted = gate.scan(castings.code(1));
        TestGate.assertDecision(accepted, "ACCEPT");
        assertThat(files(accepted)).containsExactly(hash);
        assertThat(BRAND.clerk.get("partfiles/" + hash).expect(200).bytes()).isEqualTo(pdf);
        TestGate.assertDecision(gate.scan(castings.code(2)), "QUARANTINE", "AGAINST_RULE");
        TestGate.assertDecision(
                TestGate.open(BRAND, covers.parts().product())
                        .scan(covers.parts().code(0)),
                "ACCEPT");
        TestGate.assertDecision(
                TestGate.open(BRAND, ofRival.parts().product())
                        .scan(ofRival.parts().code(0)),
                "QUARANTINE",
                "AGAINST_RULE");

        assertThat(BRAND.organisation.as(
                        Role.BRAND_ADMIN,
                        () -> APPLICATION.the(DossierService.class).read(castings.code(1))))
                .isEqualTo(new DossierService.NotMade("dossier.not-yet"));
        anchor();
        JsonObject listed = BRAND.admin.list("attachments").getFirst();
        assertThat(listed.getString("authorName")).isEqualTo(FOUNDRY.organisation.name());
        assertThat(listed.getString("name")).isEqualTo("cert.pdf");
        assertThat(BRAND.admin.list("attachments?offset=1")).doesNotContain(listed);
        assertThat(Dossiers.checked(BRAND.admin, castings.code(1)))
                .containsKey(listed.getString("id"))
                .containsEntry(hash, pdf);
        assertThat(Dossiers.checked(FOUNDRY.supplier, castings.code(1))).containsKey(hash);
        assertThat(Dossiers.checked(BRAND.admin, castings.code(2))).doesNotContainKey(hash);
    }

    @Test
    void aRecordsCertificateCountsOnlyOnceTheBrandHoldsIt() {
        byte[] held = SampleFiles.document(heat + " held");
        deliver(supply, 0, supply.record(0, "A").and("certificate", SampleFiles.upload(FOUNDRY.supplier, held)));
        deliver(supply, 1, supply.record(1, "B").and("certificate", hash));
        deliver(supply, 2, supply.record(2, "C").and("certificate", hash));
        TestGate gate = TestGate.open(BRAND, castings.product());

        TestGate.assertDecision(gate.scan(castings.code(0)), "ACCEPT");
        JsonObject onlyNamed = gate.scan(castings.code(1));
        TestGate.assertDecision(onlyNamed, "QUARANTINE", "AGAINST_RULE");
        assertThat(files(onlyNamed)).isEmpty();

        attach(FOUNDRY.supplier, "en10204", pdf, Body.codes(castings.code(1))).expect(200);
        TestGate.assertDecision(gate.scan(castings.code(2)), "ACCEPT");
    }

    @Test
    void aRecordsWrongCertificateIsWithdrawnFromItsLotAndReplaced() {
        String wrong = SampleFiles.upload(FOUNDRY.supplier, pdf);
        deliver(supply, 0, supply.record(0, "A").and("lot", heat).and("certificate", wrong));
        deliver(supply, 1, supply.record(1, "B").and("lot", heat + "x").and("certificate", wrong));
        String id = certificateOfRecords(BRAND.admin, heat).getString("id");
        FOUNDRY.supplier.send("DELETE", "attachments/" + id).expect(403);

        BRAND.user.send("DELETE", "attachments/" + id).expect(204);
        deliver(supply, 2, supply.record(2, "C").and("lot", heat).and("certificate", wrong));
        TestGate gate = TestGate.open(BRAND, castings.product());
        for (int index : List.of(0, 2)) {
            JsonObject scan = gate.scan(castings.code(index));
            TestGate.assertDecision(scan, "QUARANTINE", "AGAINST_RULE");
            assertThat(files(scan)).isEmpty();
        }
        TestGate.assertDecision(gate.scan(castings.code(1)), "ACCEPT");
        assertThat(certificateOfRecords(FOUNDRY.supplier, heat)).containsKey("withdrawnAt");
        for (Body same : List.of(Body.of("heat", heat), Body.codes(castings.code(2)))) {
            assertThat(attach(FOUNDRY.supplier, "en10204", pdf, same).faults())
                    .containsExactly("attachment.brand-withdrew");
        }

        byte[] right = SampleFiles.document(heat + " right");
        attach(FOUNDRY.supplier, "en10204", right, Body.of("heat", heat)).expect(200);
        JsonObject replaced = gate.scan(castings.code(0));
        TestGate.assertDecision(replaced, "ACCEPT");
        assertThat(files(replaced)).containsExactly(Hash.over(right).hex());
    }

    @Test
    void aSheetReplacesAWithdrawnCertificateButDoesNotBringItBack() {
        TestFoundry silent = TestFoundry.listed(BRAND, true, "PIECE");
        String row = "W-1," + heat + ",12,";
        silent.enter(row + "wrong.pdf", "W-2," + heat + ",12,");
        BRAND.user
                .send(
                        "DELETE",
                        "attachments/" + certificateOfRecords(BRAND.admin, heat).getString("id"))
                .expect(204);
        assertThat(silent.enter(row + "wrong.pdf", "W-2," + heat + ",12,wrong.pdf")
                        .getInt("changed"))
                .isZero();
        TestGate gate = TestGate.open(BRAND, silent.part());
        TestGate.assertDecision(gate.scan("W-1"), "QUARANTINE", "AGAINST_RULE");
        assertThat(silent.enter(row + "right.pdf").getInt("changed")).isOne();
        TestGate.assertDecision(gate.scan("W-1"), "ACCEPT");
        attach(BRAND.user, "en10204", SampleFiles.document(heat + " of the lot"), Body.of("lot", heat))
                .expect(200);
        TestGate.assertDecision(gate.scan("W-2"), "ACCEPT");
    }

    private static JsonObject certificateOfRecords(ApiClient reader, String lot) {
        return reader.list("attachments").stream()
                .filter(one -> one.containsKey("records")
                        && one.getJsonObject("records").getString("lot").equals(lot))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aSupplierLearnsWhichRuleKeepsItsPartOutButNoRemarkOfAClerk() {
        deliver(supply, 0, supply.record(0, "A"));
        deliver(supply, 1, supply.record(1, "B"));
        deliver(supply, 2, supply.record(2, "C").and("certificate", SampleFiles.upload(FOUNDRY.supplier, pdf)));
        TestGate gate = TestGate.open(BRAND, castings.product());
        gate.scan(castings.code(0));
        gate.scan(castings.code(1));
        gate.putAside(gate.scan(castings.code(2)), "rusty as always");

        assertThat(FOUNDRY.organisation.as(
                        Role.SUPPLIER,
                        () -> APPLICATION.the(GateFeedbackService.class).newest()))
                .filteredOn(answer -> answer.ref().value().equals(castings.ref()))
                .map(answer -> answer.parts() + " " + answer.decision() + " "
                        + answer.ruleText().english())
                .containsExactlyInAnyOrder("2 QUARANTINE No certificate.", "1 QUARANTINE ");
        Sql againstRating =
                Sql.of("SELECT refused_for FROM receiving_part WHERE ref = ? AND item_index = 0", castings.ref());
        assertThat(TestSessions.inTransaction(BRAND.organisation.id(), againstRating::texts))
                .containsExactly("");
    }

    @Test
    void theHeatBesideALotInASheetOfPartsFindsItsCertificate() {
        String row = "\n" + castings.code(0) + ",10," + heat;
        JsonObject run = FOUNDRY.supplier
                .csv("partrecords/imports", "code,length [mm],炉号,批号" + row + ",L1")
                .expect(201)
                .object();
        FOUNDRY.supplier
                .post("partrecords/imports/" + run.getString("id") + "/commits", Body.EMPTY.in(TestPartner.REGION))
                .expect(202);
        APPLICATION.settleAndPublish();
        FOUNDRY.delivers(castings.items(0, 0));
        attach(FOUNDRY.supplier, "en10204", pdf, Body.of("heat", heat)).expect(200);
        TestGate.assertDecision(TestGate.open(BRAND, castings.product()).scan(castings.code(0)), "ACCEPT");
    }

    @Test
    void onlyTheBrandBringsBackAFileThatItWithdrew() {
        FOUNDRY.supplier.record("partrecords", supply.record(0, "A"));
        deliver(supply, 1, supply.record(1, "B"));
        Body both = Body.codes(castings.code(0), castings.code(1));
        String id = attach(FOUNDRY.supplier, "en10204", pdf, both)
                .expect(200)
                .object()
                .getJsonArray("ids")
                .getString(0);
        BRAND.user.send("DELETE", "attachments/" + id).expect(204);

        assertThat(attach(FOUNDRY.supplier, "en10204", pdf, both).faults())
                .containsExactly("attachment.brand-withdrew");
        assertThat(attach(FOUNDRY.supplier, "en10204", pdf, Body.codes(castings.code(1)))
                        .faults())
                .containsExactly("attachment.brand-withdrew");
        attach(FOUNDRY.supplier, "report", pdf, both).expect(200);
        assertThat(attach(BRAND.user, "en10204", pdf, both).expect(200).object().getJsonArray("ids"))
                .hasSize(1);
        assertThat(attach(FOUNDRY.supplier, "en10204", pdf, both)
                        .expect(200)
                        .object()
                        .getJsonArray("ids"))
                .isEmpty();
    }

    @Test
    void aSupplierAttachesOnlyCertificatesAndTheKindsThatTheBrandAllows() {
        Reply refused = attach(FOUNDRY.supplier, "approval", pdf, Body.of("heat", heat));

        assertThat(refused.faults()).containsExactly("attachment.kind-unknown");
        assertThat(refused.text()).contains("EN 10204 certificate, Report.");
        assertThat(FOUNDRY.supplier.list("attachments/kinds").toString())
                .contains("report")
                .doesNotContain("approval");
        attach(BRAND.user, "approval", pdf, Body.codes(castings.code(0))).expect(200);
    }

    @Test
    void aSheetOfPartsNamesItsCertificatesInAZipFile() {
        String sheet = "code,length [mm],certificate\n" + castings.code(0) + ",10,Cert-1.PDF\n" + castings.code(1)
                + ",10,cert-2.pdf\n";
        assertThat(FOUNDRY.supplier
                        .csv("partrecords/imports", sheet)
                        .expect(201)
                        .rows("faults"))
                .hasSize(2);

        String archive = SampleFiles.archive(FOUNDRY.supplier, Map.of("certificates/cert-1.pdf", pdf));
        JsonObject run = FOUNDRY.supplier
                .csv("partrecords/imports?archive=" + archive, sheet)
                .expect(201)
                .object();
        assertThat(Reply.rows(run, "faults"))
                .singleElement()
                .asString()
                .contains("CERTIFICATE_FORM", "The ZIP file has no “cert-2.pdf”");
        FOUNDRY.supplier
                .post(
                        "partrecords/imports/" + run.getString("id") + "/commits",
                        Body.of("leaveOut", true).in(TestPartner.REGION))
                .expect(202);
        APPLICATION.settleAndPublish();
        FOUNDRY.delivers(castings.items(0, 0));

        JsonObject scan = TestGate.open(BRAND, castings.product()).scan(castings.code(0));
        TestGate.assertDecision(scan, "ACCEPT");
        assertThat(files(scan)).containsExactly(hash);
    }

    @Test
    void aRuleTellsNeighboursApartByTheirFilesAndTheirLots() {
        Batch pumps = BRAND.issued(BRAND.product("Pump"), 6);
        BRAND.admin.record("releases", pumps.items(0, 3).and("lot", "A" + heat));
        BRAND.admin.record("releases", pumps.items(4, 5).and("lot", "B" + heat));
        String sheet = String.join("\n", "文件,类型,编码,批号", "报告.pdf,Report," + pumps.code(1) + ",", "报告,report,,B" + heat);
        String archive = BRAND.user
                .upload("archives", "application/zip", SampleFiles.zip(Charset.forName("GBK"), Map.of("报告.pdf", pdf)))
                .expect(201)
                .object()
                .getString("id");

        BRAND.user.csv("dry-runs/attachments?archive=" + archive, sheet).expect(200);
        assertThat(BRAND.admin.list("attachments").toString()).doesNotContain(hash);
        assertThat(BRAND.user
                        .csv("attachments/imports?archive=" + archive, sheet)
                        .expect(200)
                        .object()
                        .getInt("added"))
                .isEqualTo(2);
        assertThat(BRAND.user
                        .csv("attachments/imports?archive=" + archive, sheet)
                        .expect(200)
                        .object()
                        .getInt("added"))
                .isZero();

        assertThat(BRAND.admin.post("sales", pumps.all().in("DE-HH")).faultsWithSubjects())
                .map(fault -> fault.replaceFirst("(?s).*?(" + pumps.ref() + "/[0-9-]+).*", "$1"))
                .containsExactly(pumps.ref() + "/0", pumps.ref() + "/2-3");
        BRAND.admin.record("sales", Body.codes(pumps.code(1), pumps.code(4)).in("DE-HH"));

        JsonObject ofLot = BRAND.admin.list("attachments").stream()
                .filter(one -> one.getString("lot", "").equals("B" + heat))
                .findFirst()
                .orElseThrow();
        BRAND.user.send("DELETE", "attachments/" + ofLot.getString("id")).expect(204);
        assertThat(BRAND.admin.post("sales", pumps.items(5, 5).in("DE-HH")).faults())
                .containsExactly("x.no-report");
    }

    @Test
    void aFaultyRowNamesItsCauseAndNothingIsAttached() {
        String archive = SampleFiles.archive(
                BRAND.user,
                Map.of("a.pdf", pdf, "b.docx", new byte[99], "x/c.pdf", pdf, "y/c.pdf", SampleFiles.document("c")));
        String code = castings.code(0);

        Reply refused = BRAND.user.csv(
                "attachments/imports?kind=report&archive=" + archive,
                "file,kind,code,lot,heat,supplier",
                "a.pdf,," + code + ",,,",
                "b.docx,," + code + ",,,",
                "c.pdf,," + code + ",,,",
                "d.pdf,," + code + ",,,",
                "a.pdf,poem," + code + ",,,",
                "a.pdf,,,no such lot,,",
                "a.pdf,,,,H1,",
                "a.pdf,,,,H1,Nobody",
                "a.pdf,,,,,",
                "f".repeat(64) + ",," + code + ",,,");

        assertThat(refused.faults())
                .containsExactly(
                        "archive.refused",
                        "archive.several",
                        "archive.no-such-file",
                        "attachment.kind-unknown",
                        "attachment.lot-unknown",
                        "attachment.supplier-missing",
                        "attachment.supplier-unknown",
                        "attachment.no-subject",
                        "attachment.not-uploaded");
        assertThat(refused.text()).contains("b.docx: This is neither a PDF document nor");
        assertThat(BRAND.admin.list("attachments").toString()).doesNotContain(hash);
    }

    @Test
    void aSupplierReachesOnlyWhatItMadeAndOnlyWhileItIsAuthorised() {
        TestPartner other = BRAND.newPartner("Other");
        other.authorise(TestPartner.scope("commission"));
        FOUNDRY.supplier.record("partrecords", supply.record(0, "A").and("lot", heat));
        String id = attach(FOUNDRY.supplier, "report", pdf, Body.codes(castings.code(0)))
                .object()
                .getJsonArray("ids")
                .getString(0);
        TestBrand stranger = TestBrand.shared();
        byte[] own = SampleFiles.document("own");

        assertThat(other.supplier.list("attachments")).isEmpty();
        assertThat(FOUNDRY.supplier.list("attachments").toString()).contains(id);
        assertThat(attach(other.supplier, "report", own, Body.codes(castings.code(0)))
                        .faults())
                .containsExactly("attachment.not-yours");
        assertThat(other.supplier
                        .post(
                                "attachments",
                                Body.of("heat", heat).and("kind", "report").and("sha256", hash))
                        .faults())
                .containsExactly("attachment.not-uploaded");
        assertThat(attach(stranger.admin, "certificate", own, Body.codes(castings.code(0)))
                        .faults())
                .containsExactly("attachment.code-unknown");
        assertThat(attach(stranger.admin, "report", own, Body.of("heat", heat).and("party", FOUNDRY.party))
                        .faults())
                .containsExactly("attachment.no-brand");
        assertThat(stranger.admin.list("attachments?party=" + BRAND.party)).isEmpty();
        stranger.admin.send("DELETE", "attachments/" + id).expect(404);
        FOUNDRY.supplier.send("DELETE", "attachments/" + id).expect(403);

        attach(other.supplier, "report", own, Body.of("heat", heat).and("supplier", FOUNDRY.party))
                .expect(200);
        assertThat(other.supplier.list("attachments").getFirst().getString("supplier"))
                .isEqualTo(other.party);
        other.revokeAll();
        assertThat(attach(other.supplier, "report", own, Body.of("heat", "later"))
                        .faults())
                .containsExactly("attachment.not-authorised");
    }

    @Test
    void anAttachedFileOutlastsTheUploadsThatNothingRefersTo() {
        attach(FOUNDRY.supplier, "en10204", pdf, Body.of("heat", heat)).expect(200);
        String unused = SampleFiles.upload(BRAND.user, SampleFiles.document(heat + " unused"));
        for (TestOrganisation side : List.of(BRAND.organisation, FOUNDRY.organisation)) {
            TestSessions.inTransaction(
                    side.id(), Sql.of("UPDATE media_file SET added_at = 1 WHERE hash IN (?, ?)", hash, unused)::update);
        }

        for (ApiClient side : List.of(BRAND.user, FOUNDRY.supplier)) {
            SampleFiles.upload(side, SampleFiles.document(heat + " next"));
            side.get("partfiles/" + hash).expect(200);
        }
        assertThat(BRAND.user.get("media").text()).doesNotContain(unused);
    }
}
