package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.tenancy.UnfinishedWorkTracker;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.hold.StoppedGoodsFinder;
import com.jitrace.app.supply.receiving.GateReturnService;
import com.jitrace.app.supply.receiving.PartsAwaitingRecordsService;
import com.jitrace.app.supply.trace.HeldPartService;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.merkle.Hash;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pump maker enters the sheets of a foundry that never signs in. */
@Tag("deep-rest")
class SupplierSheetsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Pumps");

    @Test
    void theGateJudgesTheFoundrysPartsAndTheFoundryStaysTheirMaker() {
        TestFoundry foundry = TestFoundry.listed(BRAND, true, "PIECE");
        TestGate gate = TestGate.open(BRAND, foundry.part());
        foundry.send(
                        "Pos.,Seriennummer,Schmelze,Wall (mm),Gewicht,Zertifikat",
                        "1,A-1,H4711,\"12,1\",41,H4711.pdf",
                        "2,A-2,H4711,\"9,5\",40,H4711.pdf")
                .expect(200);
        APPLICATION.settleAndPublish();
        assertThat(stop("A-1").getString("addressee"))
                .as("not in stock before the gate")
                .isEqualTo(BRAND.party);

        JsonObject good = gate.scan("A-1");
        TestGate.assertDecision(good, "ACCEPT");
        assertThat(good.getJsonObject("onRecord").toString())
                .contains(foundry.name(), "CUSTOMER", "H4711", "wall 12.1 mm", "Certificate of conformity");
        TestGate.assertDecision(gate.scan("A-2"), "QUARANTINE", "OUT_OF_TOLERANCE");
        APPLICATION.settleAndPublish();

        JsonObject stop = stop("A-1");
        assertThat(stop.getString("addressee")).isEmpty();
        assertThat(stop.getJsonObject("source").toString())
                .isEqualTo(
                        "{\"entered\":\"CUSTOMER\",\"label\":\"A-1\",\"maker\":\"F\",\"serial\":\"A-1\",\"supplier\":\"F\"}"
                                .replace("\"F\"", '"' + foundry.name() + '"'));
    }

    @Test
    void aSheetKeepsLotAndHeatAndOneHeatFeedsSeveralLots() {
        TestFoundry foundry = TestFoundry.listed(BRAND, false, "PIECE");
        foundry.send("批号,炉号,数量,wall", "LA7,HX9,2,12", "LB7,HX9,3,12", "LC7,HY9,4,12")
                .expect(200);
        APPLICATION.settleAndPublish();

        assertThat(Stream.of("LA7", "LB7", "HX9", "HY9")
                        .map(number -> BRAND.organisation.as(
                                Role.BRAND_USER,
                                () -> APPLICATION.the(TraceService.class).find(number)))
                        .map(origin -> origin.orElseThrow().count()))
                .containsExactly(2L, 3L, 5L, 4L);
    }

    @Test
    void anExpiredLotStopsOnlyItsOwnMakersPartsUntilItsDayIsCorrected() {
        TestFoundry foundry = TestFoundry.listed(BRAND, true, "PIECE");
        TestFoundry other = TestFoundry.listed(BRAND, true, "PIECE");
        TestGate gate = TestGate.open(BRAND, foundry.part());
        String header = "serial,批号,有效期,wall";
        LocalDate today = LocalDate.now(APPLICATION.clock());
        String past = today.minusMonths(10).toString();
        String future = today.plusYears(1).toString();
        assertThat(foundry.send(header, "EXP-1,EX1," + past + ",12", "EXP-2,ex1," + future + ",12")
                        .faults())
                .containsExactly("sheet.other-day");
        assertThat(foundry.send(header, "EXP-1,," + past + ",12").faults()).containsExactly("capture.expiry-needs-lot");

        String batch = foundry.send(header, "EXP-1,EX1," + past + ",12", "EXP-2,EX1,,12", "EXP-3,EX2," + future + ",12")
                .expect(200)
                .object()
                .getJsonArray("ids")
                .getString(0);
        other.send(header, "OTH-1,EX1,,12").expect(200);
        APPLICATION.settleAndPublish();
        TestGate.assertDecision(gate.scan("EXP-2"), "QUARANTINE", "AGAINST_RULE");
        TestGate.assertDecision(gate.scan("EXP-3"), "ACCEPT");
        TestGate.assertDecision(TestGate.open(BRAND, other.part()).scan("OTH-1"), "ACCEPT");
        APPLICATION.settleAndPublish();

        assertThat(foundry.send(header, "EXP-3,EX2," + past + ",12")
                        .expect(200)
                        .object()
                        .getInt("changed"))
                .isEqualTo(1);
        Body sale = Body.of("batch", batch).and("first", 2).and("last", 2).in("DE-HH");
        assertThat(BRAND.admin.post("sales", sale).faults()).containsExactly("capture.expired");
        String code = TestCodes.first(batch, 3).getLast().value();
        assertThat(APPLICATION.the(VerdictService.class).verify(code).reasons())
                .anyMatch(reason -> reason.detail().equals("status.expired"));
        assertThat(BRAND.organisation.as(
                        Role.BRAND_USER,
                        () -> APPLICATION
                                .the(UnitOfWork.class)
                                .readOnly(() -> APPLICATION
                                        .the(StoppedGoodsFinder.class)
                                        .expired(APPLICATION.clock().instant()))))
                .hasEntrySatisfying(
                        new BatchRef(batch),
                        listed -> assertThat(listed.cardinality()).isEqualTo(3));

        foundry.send(header, "EXP-1,EX1," + future + ",12").expect(200);
        TestGate.assertDecision(gate.scan("EXP-1"), "ACCEPT");
    }

    @Test
    void partsWithoutMarksGetLabelsThatNameTheirSerialAndHeat() throws IOException {
        TestFoundry foundry = TestFoundry.listed(BRAND, false, "PIECE");
        String batch = foundry.enter("7,H1,12,", "7,H2,12,").getJsonArray("ids").getString(0);

        String labels;
        try (PDDocument pdf = Loader.loadPDF(BRAND.clerk
                .get("supplier-sheets/" + batch + "/labels")
                .expect(200)
                .bytes())) {
            labels = new PDFTextStripper().getText(pdf);
        }
        Matcher second = Pattern.compile("(\\w{20})\\s+S/N 7\\s+LOT H2\\s+Casting\\s+" + foundry.name())
                .matcher(labels);
        assertThat(second.find()).as(labels).isTrue();
        JsonObject scan = TestGate.open(BRAND, foundry.part()).scan(second.group(1));
        TestGate.assertDecision(scan, "ACCEPT");
        assertThat(scan.getJsonObject("onRecord").getString("lot")).isEqualTo("H2");

        ApiClient stranger = TestBrand.shared().admin;
        stranger.get("supplier-sheets/" + batch + "/labels").expect(404);
        assertThat(stranger.csv("supplier-sheets" + foundry.query(), TestFoundry.HEADER, "8,H1,12,")
                        .faults())
                .containsExactly("sheet.not-authorised");
    }

    @Test
    void aLotIsOneRowWithItsQuantity() {
        TestFoundry foundry = TestFoundry.listed(BRAND, false, "LOT");
        String header = "炉号,数量,wall";
        assertThat(foundry.send(header, "H1,101,12").faults()).containsExactly("sheet.over-grant");
        String batch = foundry.send(header, "H1,30,12", "H2,20,12")
                .expect(200)
                .object()
                .getJsonArray("ids")
                .getString(0);
        APPLICATION.settleAndPublish();

        assertThat(BRAND.admin.list("partrecords/" + batch + "/30").getFirst().toString())
                .contains(batch + "/30-49", "H2", foundry.party());
        assertThat(foundry.send(header, "H1,30,12").expect(200).text()).contains("sheet.lot-repeated");
        assertThat(foundry.send(header, "H1,5,12").faults()).containsExactly("sheet.lot-recorded");
    }

    @Test
    void aRepeatedSheetAddsOnlyWhatIsNewAndNeverChangesARecord() {
        TestFoundry foundry = TestFoundry.listed(BRAND, true, "PIECE");
        foundry.enter("B-1,H1,12,");

        JsonObject longer = foundry.enter("B-1,H1,12,late.pdf", "B-2,H1,12,");
        assertThat(List.of(longer.getInt("added"), longer.getInt("changed"))).containsExactly(1, 1);
        JsonObject again = foundry.enter("B-1,H1,12,late.pdf", "B-2,H1,12,");
        assertThat(again.getInt("added") + again.getInt("changed")).isZero();
        assertThat(foundry.send(TestFoundry.HEADER, "B-1,H1,12.5,", "B-2,H9,12,", "B-3,H1,12,", "B-3,H2,12,", ",H1,12,")
                        .faults())
                .containsExactly("sheet.other-values", "sheet.mark-taken", "sheet.mark-twice", "sheet.no-mark");
        TestGate gate = TestGate.open(BRAND, foundry.part());
        assertThat(Stream.of("B-1", "B-2")
                        .map(mark -> gate.scan(mark)
                                .getJsonObject("onRecord")
                                .getJsonArray("files")
                                .size()))
                .containsExactly(1, 0);
    }

    @Test
    void aFoundryThatIsNoLongerAuthorisedGetsNothingIn() {
        TestFoundry foundry = TestFoundry.listed(BRAND, true, "PIECE");
        foundry.enter("C-1,H1,12,");
        foundry.revoke();

        TestGate.assertDecision(TestGate.open(BRAND, foundry.part()).scan("C-1"), "REJECT", "NOT_AUTHORISED");
        assertThat(foundry.send(TestFoundry.HEADER, "C-2,H1,12,").faults()).containsExactly("sheet.not-authorised");
    }

    @Test
    void aPartThatCameBeforeItsRecordWaitsAndIsJudgedWhenThatComes() {
        TestFoundry foundry = TestFoundry.listed(BRAND, true, "PIECE");
        TestGate gate = TestGate.open(BRAND, foundry.part());
        for (String mark : List.of("D-1", "D-2", "D-3", "D-4")) {
            JsonObject early = gate.scan(mark);
            TestGate.assertDecision(early, "QUARANTINE", "AWAITS_RECORD");
            assertThat(early.getBoolean("awaitsRecord")).isTrue();
        }
        TestGate.assertDecision(gate.scan(Batch.UNKNOWN_CODE), "REJECT", "UNKNOWN");

        foundry.enter("D-1,H1,12,", "D-2,H1,20,", "D-3,H1,12,");
        TestGate.assertDecision(gate.scan("D-3"), "ACCEPT");
        APPLICATION.clock().move(UnfinishedWorkTracker.LOOK_EACH);
        APPLICATION.upkeep();

        assertThat(BRAND.admin.list(gate.scans()).stream()
                        .filter(one -> one.getString("by").equals("JiTrace")))
                .extracting(one -> one.getString("code") + " "
                        + Reply.rows(one, "reasons").getFirst().getString("code"))
                .containsExactlyInAnyOrder("D-1 TO_FETCH", "D-2 OUT_OF_TOLERANCE");
        assertThat(BRAND.organisation.as(Role.CLERK, APPLICATION.the(PartsAwaitingRecordsService.class)::list))
                .filteredOn(one -> one.gateId().equals(gate.id()))
                .extracting(PartsAwaitingRecordsService.UnrecordedPart::label)
                .containsExactly("D-4");
        TestGate.assertDecision(gate.scan("D-1"), "ACCEPT");
    }

    @Test
    void aSerialThatIsTypedInSmallLettersIsItsPart() {
        TestFoundry foundry = TestFoundry.listed(BRAND, true, "PIECE");
        foundry.enter("BMS27A001,H1,12,");
        TestGate.assertDecision(TestGate.open(BRAND, foundry.part()).scan("bms27a001"), "ACCEPT");
    }

    @Test
    void theHeatOfRecordedPiecesDoesNotWaitForARecord() {
        TestFoundry foundry = TestFoundry.listed(BRAND, true, "PIECE");
        foundry.enter("K-1,H8801,12,");
        TestGate.assertDecision(TestGate.open(BRAND, foundry.part()).scan("H8801"), "REJECT", "MISTYPED");
    }

    @Test
    void aLateSuppliersPartWaitsTooAndItsCustomerCanEnterTheRecord() {
        TestPartner maker = BRAND.newPartner("Late");
        TestSupply supply = TestSupply.drawn(BRAND, maker, 2);
        TestGate gate = TestGate.open(BRAND, supply.parts().product());
        supply.register(1, "10");
        IntStream.of(0, 1)
                .forEach(index ->
                        TestGate.assertDecision(gate.scan(supply.parts().code(index)), "QUARANTINE", "AWAITS_RECORD"));

        BRAND.admin.record("partrecords", supply.record(0, "S0"));
        maker.delivers(supply.parts().items(1, 1));
        APPLICATION.clock().move(UnfinishedWorkTracker.LOOK_EACH);
        APPLICATION.upkeep();

        assertThat(BRAND.admin.list(gate.scans()).subList(0, 2))
                .allSatisfy(one -> TestGate.assertDecision(one, "QUARANTINE", "TO_FETCH"));
        assertThat(gate.scan(supply.parts().code(0)).getJsonObject("onRecord").toString())
                .contains(maker.organisation.name(), "CUSTOMER");
    }

    @Test
    void aPartThatWasSentBackCanBeDeliveredAgain() {
        TestFoundry foundry = TestFoundry.listed(BRAND, true, "PIECE");
        foundry.enter("E-1,H1,12,");
        TestGate elsewhere = TestGate.open(BRAND, BRAND.product("Other"));
        String item = elsewhere.scan("E-1").getString("item");
        assertThat(BRAND.organisation.as(
                        Role.CLERK,
                        () -> APPLICATION.the(GateReturnService.class).sendBack(item, "Unpainted")))
                .isInstanceOf(GateReturnService.Cleared.class);
        APPLICATION.settleAndPublish();
        assertThat(stop("E-1").getString("addressee")).isEqualTo(foundry.party());

        TestGate gate = TestGate.open(BRAND, foundry.part());
        assertThat(gate.scan("E-1").getBoolean("awaitsRecord")).isTrue();
        assertThat(foundry.enter("E-1,H1,12,").getInt("changed")).isOne();
        TestGate.assertDecision(gate.scan("E-1"), "ACCEPT");
    }

    @Test
    void aStorekeeperFindsHeldPartsByTheirLabelsAndTheDossierNamesTheirMaker(@TempDir Path folder) throws IOException {
        TestFoundry foundry = TestFoundry.listed(BRAND, true, "PIECE");
        String batch = foundry.enter("F-1,H77,12,H77.pdf", "F-2,H77,12,H77.pdf")
                .getJsonArray("ids")
                .getString(0);
        TestGate gate = TestGate.open(BRAND, foundry.part());
        Stream.of("F-1", "F-2").forEach(gate::scan);
        Batch pumps = BRAND.released(BRAND.product("Pump"), 1);
        BRAND.admin
                .post(
                        "assemblies/bills/" + pumps.product(),
                        Body.of(
                                "lines",
                                List.of(Body.of("part", foundry.part())
                                        .and("quantity", 1)
                                        .and("tracing", "PIECE")
                                        .and("shown", true))))
                .expect(201);
        BRAND.admin.record("assemblies", Body.of("item", pumps.code(0)).and("parts", List.of("F-1")));
        BRAND.admin
                .post(
                        "holds",
                        Body.of("batch", batch).and("first", 0).and("last", 1).and("reason", "Pores"))
                .expect(200);

        assertThat(BRAND.organisation.as(
                        Role.CLERK,
                        () -> APPLICATION
                                .the(HeldPartService.class)
                                .page(new ListQuery("H77", "", false, 1, 50))
                                .rows()))
                .extracting(part -> part.source().orElseThrow().label() + " " + part.builtInto())
                .containsExactly("F-1 " + pumps.ref() + "/0", "F-2 ");
        assertThat(Reply.rows(pumps.verdict(0), "inside").getFirst().toString())
                .contains("SUPPLIER", "HELD")
                .doesNotContain("suppliersNotice");
        Path dossier = Files.write(
                folder.resolve("pump.zip"),
                BRAND.admin.get("trace/pack?of=" + pumps.code(0)).expect(200).bytes());
        try (ZipFile zip = new ZipFile(dossier.toFile())) {
            assertThat(zip.getInputStream(zip.getEntry("summary.txt")))
                    .asString(StandardCharsets.UTF_8)
                    .startsWith(
                            batch + "/0 · Casting · F-1 · Made by " + foundry.name() + " · entered by the customer\n");
            assertThat(zip.getEntry("documents/"
                            + Hash.over(TestFoundry.certificate("H77.pdf")).hex()))
                    .isNotNull();
        }
    }

    @Test
    void nobodyChoosesTheNumberOfAPartWithoutAGtin() {
        TestFoundry foundry = TestFoundry.listed(BRAND, false, "PIECE");
        Body renamed = Body.of(
                        "gtin", BRAND.admin.read("products/" + foundry.part()).getString("gtin"))
                .and("name", "Volute");

        BRAND.admin.post("products", renamed).expect(202);
        assertThat(TestBrand.shared().admin.post("products", renamed).faults()).containsExactly("import.foreign-gtin");
    }

    @Test
    void eachFileOfDrawnCodesIsInTheManufacturersLogUnderItsSupplier() {
        TestPartner maker = BRAND.newPartner("Logged");
        String ref = TestSupply.drawn(BRAND, maker, 2).parts().ref();
        String log = "people/security-log?kind=CODES_READ&q=" + ref;
        int before = BRAND.admin.list(log).size();

        for (int file = 0; file < 3; file++) {
            maker.supplier.send("POST", "supplies/draws/" + ref + "/labels").expect(200);
        }

        assertThat(BRAND.admin.list(log))
                .hasSize(before + 3)
                .allMatch(entry -> entry.toString().contains("Logged"));
    }

    @Test
    void aSupplierGetsATemplateAndLabelsForItsPartNumber() {
        TestPartner maker = BRAND.newPartner("New");
        TestSupply supply = TestSupply.drawn(BRAND, maker, 2);
        String labels = "supplies/draws/" + supply.parts().ref() + "/labels";

        for (String language : List.of("en", "zh-CN")) {
            String header = maker.supplier
                    .get("supplies/" + maker.party + "/templates/"
                            + supply.parts().product() + "?lang=" + language)
                    .expect(200)
                    .text()
                    .strip();
            assertThat(maker.supplier
                            .csv(
                                    "partrecords/imports",
                                    header,
                                    supply.parts().code(0) + ",S1,L1,H1,2027-01-02,2099-01-01,,10,matt")
                            .expect(201)
                            .object()
                            .getInt("good"))
                    .isOne();
        }
        assertThat(maker.supplier.post(labels, Body.EMPTY).expect(200).text()).startsWith("%PDF");
        maker.revokeAll();
        maker.supplier.post(labels, Body.EMPTY).expect(404);
    }

    private static JsonObject stop(String label) {
        return Reply.rows(BRAND.admin.read("trace/back?of=" + label), "nodes").getFirst();
    }
}
