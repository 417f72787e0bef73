package com.jitrace.app.supply.receiving;

import static com.jitrace.app.testing.TestWorks.GOOD;
import static com.jitrace.app.testing.TestWorks.PLACE;
import static com.jitrace.app.testing.TestWorks.THICK;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.CorrectRecordCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.decision.GatePartStatus;
import com.jitrace.app.supply.decision.GateRefusalReason;
import com.jitrace.app.supply.decision.GateScanInput;
import com.jitrace.app.supply.decision.GateVerdictKind;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.supply.part.CaseLabelService;
import com.jitrace.app.supply.purchasing.PartReturnService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestWorks;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;
import org.hibernate.Session;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GateScanServiceTest {
    private static final TestWorks WORKS = new TestWorks(100);
    private static final String TOO_THICK = "QUARANTINE [OUT_OF_TOLERANCE]";

    private static String deliver(int first, int last, SamplingPlan sampling) {
        WORKS.register(first, last, "", GOOD);
        WORKS.ship(first, last);
        return WORKS.gate(sampling);
    }

    private static WaitingPartQueries.WaitingPart lying(String label) {
        return WORKS
                .clerk(
                        WaitingPartQueries.class,
                        waitingPartQueries -> waitingPartQueries
                                .page(ListQuery.FIRST_PAGE.upTo(WaitingPartQueries.ROWS_MAX))
                                .rows())
                .stream()
                .filter(one -> one.label().equals(label))
                .findFirst()
                .orElseThrow();
    }

    @Test
    @Tag("mysql")
    @Tag("always")
    void aPartThatWasMeasuredBadStaysOutAtEveryGateUntilASecondPersonLetsItIn() {
        String gate = deliver(0, 9, new SamplingPlan(SamplingPlan.Plan.EVERY, 5));
        assertThat(WORKS.measure(gate, 0, THICK)).isEqualTo(TOO_THICK);
        assertThat(WORKS.scan(gate, WORKS.code(1)))
                .as("the sample is still due")
                .isEqualTo("MEASURE");
        assertThat(WORKS.measure(gate, 2, GOOD)).isEqualTo("ACCEPT");
        assertThat(WORKS.scan(gate, WORKS.code(1)))
                .as("once asked for, always asked for")
                .isEqualTo("MEASURE");
        String scan = lying(WORKS.code(0)).scan();
        GateOverrideService.Asked asked = (GateOverrideService.Asked) WORKS.clerk(
                GateOverrideService.class, gateOverrideService -> gateOverrideService.ask(scan, "a slip of the gauge"));
        assertThat(WORKS.measure(gate, 0, GOOD)).isEqualTo(TOO_THICK);
        assertThat(WORKS.scan(WORKS.gate(SamplingPlan.NOTHING), WORKS.code(0))).isEqualTo(TOO_THICK);
        assertThat(lying(WORKS.code(0)).asked()).isTrue();
        WORKS.admin(ApprovalService.class, approvalService -> approvalService.decide(asked.approvalId(), true));
        WORKS.settle();
        assertThat(WORKS.holder(0)).isEqualTo(WORKS.makerParty);
        List<GateScan> history = WORKS.as(
                Role.AUDITOR, DecidedScanQueries.class, decidedScanQueries -> decidedScanQueries.about(WORKS.ref, 0));
        assertThat(history).extracting(GateScan::words).contains("a slip of the gauge");
        assertThat(history).flatExtracting(GateScan::measuredValues).contains("thickness 2.61 mm");
    }

    @Test
    void whatItsMakerMeasuredKeepsAPartOutAndCustodyReturnsWhenItIsSentBack() {
        WORKS.register(10, 10, "", "2,61");
        WORKS.ship(10, 10);
        String gate = WORKS.gate(SamplingPlan.NOTHING);
        assertThat(WORKS.scan(gate, WORKS.code(10))).isEqualTo(TOO_THICK);
        WaitingPartQueries.WaitingPart part = lying(WORKS.code(10));
        assertThat(part.findings())
                .singleElement()
                .matches(one -> one.byMaker() && one.deviation().found().equals("2.61 mm"));
        assertThat(sendBack(part.goods(), " ")).isEqualTo(new GateReturnService.NotCleared("receiving.words"));
        assertThat(sendBack(part.goods(), "too thick")).isEqualTo(new GateReturnService.Cleared(0, 1));
        assertThat(sendBack(part.goods(), "again")).isEqualTo(new GateReturnService.NotCleared("receiving.not-lying"));
        WORKS.settle();
        long shipment = WORKS.read(() -> Sql.of("SELECT outbox_id FROM receiving_part WHERE item_index = 10")
                .number(TestApplication.running().the(Session.class)));
        RecordingResult corrected = WORKS.admin(
                MovementService.class,
                movementService -> movementService.record(new CorrectRecordCommand(shipment, PLACE)));
        assertThat(corrected).as("a correction is no way in").isInstanceOf(RecordingResult.NotRecorded.class);
        assertThat(WORKS.holder(10).value()).isEmpty();
        takeBack("too thick");
        assertThat(WORKS.holder(10)).isEqualTo(WORKS.supplierParty);
        WORKS.ship(10, 10);
        assertThat(WORKS.scan(gate, WORKS.code(10))).isEqualTo(TOO_THICK);
    }

    @Test
    void aPartThatWasPutAsideIsFoundByItsCodeItsLotOrItsReason() {
        TestWorks works = new TestWorks(2);
        works.register(0, 0, "L-77", "2,61");
        works.register(1, 1, "L-78", GOOD);
        works.ship(0, 1);
        String gate = works.gate(new SamplingPlan(SamplingPlan.Plan.EVERY, 1));
        assertThat(List.of(works.scan(gate, works.code(0)), works.scan(gate, works.code(1))))
                .containsExactly(TOO_THICK, "MEASURE");
        Map.of(works.code(0), 0, works.code(1), 1, "l-78", 1, "Tolerance", 0, "公差", 0)
                .forEach((text, index) -> assertThat(found(works, text))
                        .as(text)
                        .extracting(part -> part.label() + " " + part.origin().lots())
                        .containsExactly(works.code(index) + " [L-" + (77 + index) + "]"));
    }

    private static List<WaitingPartQueries.WaitingPart> found(TestWorks works, String text) {
        return works.clerk(
                WaitingPartQueries.class,
                queries -> queries.page(new ListQuery(text, "", false, 1, 10)).rows());
    }

    @Test
    void theFirstPartsOfEachLotThatTheMakerWroteAreMeasured() {
        List<String> lots = List.of("L-1", "L-1", "L-2", "L-2");
        IntStream.range(0, lots.size()).forEach(at -> WORKS.register(80 + at, 80 + at, lots.get(at), GOOD));
        WORKS.ship(80, 83);
        String gate = WORKS.gate(new SamplingPlan(SamplingPlan.Plan.FIRST, 1));
        for (int first : List.of(80, 82)) {
            assertThat(WORKS.scan(gate, WORKS.code(first))).isEqualTo("MEASURE");
            assertThat(WORKS.measure(gate, first, GOOD)).isEqualTo("ACCEPT");
            assertThat(WORKS.scan(gate, WORKS.code(first + 1))).isEqualTo("ACCEPT");
        }
    }

    @Test
    void aCaseThatIsScannedTwiceLeavesNoRejectionWithItsParts() {
        TestWorks works = new TestWorks(2);
        works.register(0, 1, "", GOOD);
        String label = works.pack(0, 1, 2).getFirst();
        works.ship(0, 1);
        String gate = works.gate(SamplingPlan.NOTHING);
        assertThat(List.of(works.scan(gate, label), works.scan(gate, label)))
                .containsExactly("ACCEPT", "REJECT [ALREADY_RECEIVED]");
        works.settle();
        List<GateScan> history = works.as(
                Role.AUDITOR, DecidedScanQueries.class, decidedScanQueries -> decidedScanQueries.about(works.ref, 0));
        assertThat(history).extracting(GateScan::decision).containsExactly(GateVerdictKind.ACCEPT);
    }

    @Test
    void aPartOfAnOpenedCaseIsLetInWithoutAnotherScanAndTheSecondPersonSeesItsValues() {
        TestWorks works = new TestWorks(2);
        works.register(0, 0, "", GOOD);
        works.register(1, 1, "", THICK);
        String label = works.pack(0, 1, 2).getFirst();
        works.ship(0, 1);
        works.scan(works.gate(SamplingPlan.NOTHING), label);
        String unit = works.clerk(
                        WaitingPartQueries.class,
                        waitingPartQueries -> waitingPartQueries
                                .page(ListQuery.FIRST_PAGE.upTo(WaitingPartQueries.ROWS_MAX))
                                .rows())
                .getFirst()
                .goods();
        works.clerk(GateReturnService.class, gateReturnService -> gateReturnService.open(unit));
        String part = works.clerk(
                        WaitingPartQueries.class,
                        waitingPartQueries -> waitingPartQueries
                                .page(ListQuery.FIRST_PAGE.upTo(WaitingPartQueries.ROWS_MAX))
                                .rows())
                .getFirst()
                .letInBy();
        GateOverrideService.Asking accepted = works.clerk(
                GateOverrideService.class,
                gateOverrideService -> gateOverrideService.askForPart(works.ref + "/0", "it is in"));
        assertThat(accepted).isInstanceOf(GateOverrideService.NotAsked.class);
        GateOverrideService.Asked asked = (GateOverrideService.Asked) works.clerk(
                GateOverrideService.class, gateOverrideService -> gateOverrideService.askForPart(part, "it fits"));
        ApprovalRequest request =
                works.admin(ApprovalService.class, ApprovalService::all).getFirst();
        assertThat(Texts.in(Language.ENGLISH).say(request.textKey(), request.words()))
                .contains("Seal, thickness 2.61 mm (2.50 ")
                .endsWith("Why: it fits");
        works.admin(ApprovalService.class, approvalService -> approvalService.decide(asked.approvalId(), true));
        works.settle();
        assertThat(works.holder(1)).isEqualTo(works.makerParty);
    }

    private static GateReturnService.Outcome sendBack(String goods, String words) {
        return WORKS.clerk(GateReturnService.class, gateReturnService -> gateReturnService.sendBack(goods, words));
    }

    private static void takeBack(String words) {
        WORKS.settle();
        List<PartReturnService.Parcel> coming = WORKS.supplier(PartReturnService.class, PartReturnService::coming);
        assertThat(coming).extracting(PartReturnService.Parcel::words).containsExactly(words);
        WORKS.recorded(WORKS.supplier(
                PartReturnService.class,
                partReturnService -> partReturnService.arrived(coming.getFirst().id(), PLACE)));
    }

    @Test
    void afterAMinuteOfflineAListSaysWhatToFetchAndWhatToMeasure() {
        String gate = deliver(20, 29, new SamplingPlan(SamplingPlan.Plan.EVERY, 5));
        IntStream.range(20, 27)
                .forEach(index ->
                        WORKS.scan(gate, TestWorks.request(WORKS.code(index), "", GateScanInput.Offline.LET_IN)));
        WORKS.scan(gate, TestWorks.request(WORKS.code(27), "", GateScanInput.Offline.PUT_ASIDE));
        assertThat(errands(gate))
                .containsOnly(
                        Map.entry(WORKS.code(20), GatePartStatus.MEASURE),
                        Map.entry(WORKS.code(25), GatePartStatus.MEASURE),
                        Map.entry(WORKS.code(27), GatePartStatus.FETCH));
        assertThat(List.of(
                        WORKS.scan(gate, WORKS.code(27)), WORKS.measure(gate, 20, GOOD), WORKS.measure(gate, 25, GOOD)))
                .containsOnly("ACCEPT");
        assertThat(errands(gate)).isEmpty();
    }

    private static Map<String, GatePartStatus> errands(String gate) {
        return WORKS
                .clerk(WaitingPartQueries.class, waitingPartQueries -> waitingPartQueries.errands(gate))
                .orElseThrow()
                .stream()
                .collect(
                        Collectors.toMap(WaitingPartQueries.WaitingPart::label, WaitingPartQueries.WaitingPart::state));
    }

    @Test
    @Tag("mysql")
    @Tag("always")
    void casesComeInBySampleAreOpenedOrGoBackWhole() throws IOException {
        WORKS.register(30, 59, "批-7", GOOD);
        List<String> cases = WORKS.pack(30, 59, 10);
        try (PDDocument labels = Loader.loadPDF(
                WORKS.supplier(CaseLabelService.class, caseLabelService -> caseLabelService.labels(WORKS.ref))
                        .orElseThrow())) {
            assertThat(new PDFTextStripper().getText(labels).replaceAll("\\s", ""))
                    .containsPattern("Seals\\d*Seal" + WORKS.ref + "41-50SSCC" + cases.get(1))
                    .contains("COUNT10BATCH/LOT批-7(00)" + cases.get(1));
        }
        WORKS.ship(30, 59);
        String gate = WORKS.gate(new SamplingPlan(SamplingPlan.Plan.EVERY, 10));
        assertThat(cases)
                .hasSize(3)
                .allSatisfy(label -> assertThat(WORKS.scan(gate, label)).isEqualTo("QUARANTINE [SAMPLE_IN_UNIT]"));
        assertThat(WORKS.scan(gate, WORKS.code(33))).isEqualTo("MEASURE");
        WORKS.measure(gate, 33, GOOD);
        assertThat(WORKS.scan(gate, cases.getFirst())).isEqualTo("ACCEPT");
        WORKS.measure(gate, 41, THICK);
        assertThat(WORKS.supplier(GateFeedbackService.class, GateFeedbackService::newest))
                .filteredOn(answer -> answer.among().equals(new IndexSpan(41, 41)))
                .as("the supplier is not told what to scan")
                .flatExtracting(GateFeedbackService.GateAnswer::reasons)
                .containsExactly(GateRefusalReason.OUT_OF_TOLERANCE);
        WORKS.measure(gate, 42, GOOD);
        assertThat(WORKS.scan(gate, cases.get(1))).isEqualTo(TOO_THICK);
        String second = lying(cases.get(1)).goods();
        GateReturnService.Outcome opened =
                WORKS.clerk(GateReturnService.class, gateReturnService -> gateReturnService.open(second));
        assertThat(opened).isEqualTo(new GateReturnService.Cleared(9, 1));
        assertThat(WORKS.scan(gate, WORKS.code(41))).isEqualTo(TOO_THICK);
        sendBack(lying(cases.get(2)).goods(), "wet");
        takeBack("wet");
        assertThat(IntStream.of(30, 40, 41, 59).mapToObj(WORKS::holder))
                .containsExactly(WORKS.makerParty, WORKS.makerParty, PartyId.NONE, WORKS.supplierParty);
        sendBack(WORKS.ref + "/41", "thick");
        takeBack("thick");
    }

    @Test
    void anAcceptedPartThatIsPutAsideLiesAtTheGateUntilItsHoldIsLiftedOrItGoesBack() {
        String gate = deliver(60, 61, SamplingPlan.NOTHING);
        for (int index : List.of(60, 61)) {
            WORKS.scan(gate, WORKS.code(index));
            String accepted = WORKS.clerk(
                            DecidedScanQueries.class, decidedScanQueries -> decidedScanQueries.about(WORKS.ref, index))
                    .getFirst()
                    .id();
            WORKS.clerk(
                    QuarantineService.class, quarantineService -> quarantineService.putAside(accepted, "fell down"));
        }
        WORKS.settle();
        sendBack(lying(WORKS.code(61)).goods(), "cracked");
        takeBack("cracked");
        assertThat(lying(WORKS.code(60)).reasons()).containsExactly(GateRefusalReason.PUT_ASIDE);
        WORKS.admin(
                PartHoldService.class,
                partHoldService -> partHoldService.lift(
                        partHoldService.everOn("", WORKS.ref, 60).getFirst().getId(), "unharmed"));
        List<WaitingPartQueries.WaitingPart> left = WORKS.clerk(
                WaitingPartQueries.class,
                waitingPartQueries -> waitingPartQueries
                        .page(ListQuery.FIRST_PAGE.upTo(WaitingPartQueries.ROWS_MAX))
                        .rows());
        assertThat(left)
                .extracting(WaitingPartQueries.WaitingPart::label)
                .doesNotContain(WORKS.code(60), WORKS.code(61));
    }

    @Test
    @Tag("mysql")
    @Tag("always")
    void theMigrationKeepsOutWhatEarlierDecisionsPutAside() throws IOException {
        String gate = deliver(70, 71, SamplingPlan.NOTHING);
        WORKS.measure(gate, 70, THICK);
        WORKS.scan(gate, WORKS.code(71));
        WORKS.scan(gate, WORKS.code(71));
        WORKS.settle();
        String migration = Files.readString(
                Path.of("../../sql/src/main/resources/db/organisation/V24__gate_decisions_orders_claims.sql"));
        int start = migration.indexOf("INSERT INTO receiving_part");
        List<String> states = WORKS.read(() -> {
            Sql.of("DELETE FROM receiving_part")
                    .execute(TestApplication.running().the(Session.class));
            Sql.of(migration.substring(start, migration.indexOf(';', start)))
                    .execute(TestApplication.running().the(Session.class));
            return Sql.of("SELECT state FROM receiving_part WHERE item_index IN (70, 71) ORDER BY item_index")
                    .texts(TestApplication.running().the(Session.class));
        });
        assertThat(states).containsExactly("ASIDE", "IN");
        assertThat(WORKS.scan(gate, WORKS.code(70))).isEqualTo(TOO_THICK);
    }
}
