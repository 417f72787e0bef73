package com.jitrace.app.goods.movement;

import static com.jitrace.app.testing.TestRule.REFUSAL;
import static com.jitrace.app.testing.TestRule.SENTENCE;
import static com.jitrace.app.testing.TestWorks.GOOD;
import static com.jitrace.app.testing.TestWorks.PLACE;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.delivery.DeliveryDiscrepancyDecision;
import com.jitrace.app.goods.delivery.DeliveryReceiptService;
import com.jitrace.app.goods.delivery.DiscrepancySettlementService;
import com.jitrace.app.goods.fileimport.MovementImportService;
import com.jitrace.app.goods.movement.command.CorrectRecordCommand;
import com.jitrace.app.goods.movement.command.FillCasesCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.assembly.AssemblyService;
import com.jitrace.app.supply.assembly.BillOfMaterialService;
import com.jitrace.app.supply.assembly.BillOfMaterialView;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.receiving.DecidedScanQueries;
import com.jitrace.app.supply.receiving.GateOverrideService;
import com.jitrace.app.supply.receiving.GateReturnService;
import com.jitrace.app.supply.receiving.GateScan;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestRule;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.testing.TestWorks;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.CountedPartsStatement;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** One new rule refuses a movement in every procedure, and the same request succeeds without it. */
class MovementRulesTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestRule RULE = APPLICATION.the(TestRule.class);
    private static final MovementService MOVEMENTS = APPLICATION.the(MovementService.class);
    private static final Texts ENGLISH = Texts.in(Language.ENGLISH);
    private static final RecordingResult NOT_RECORDED = new RecordingResult.NotRecorded(List.of(REFUSAL));
    private static final Optional<PlaceInput> HAMBURG = Optional.of(TestChannel.HAMBURG);
    private static final TestWorks WORKS = new TestWorks(12);

    /** Runs the work against the rule, which must be asked once as expected; nothing may reach the outbox. */
    private static <T> T refused(TestOrganisation self, String expected, Supplier<T> work) {
        List<String> before = outbox(self);
        T outcome = RULE.refusing(work);
        assertThat(asked()).containsExactly(expected);
        assertThat(outbox(self)).isEqualTo(before);
        return outcome;
    }

    /** Procedure, act and the number of items in each share. */
    private static List<String> asked() {
        return RULE.asked().stream()
                .map(one -> one.procedure() + " " + one.act().written() + " "
                        + one.shares().stream().map(SelectionBrandShare::count).toList())
                .distinct()
                .toList();
    }

    private static List<String> outbox(TestOrganisation self) {
        return TestSessions.inTransaction(self.id(), Sql.of("SELECT id FROM outbox ORDER BY id")::texts);
    }

    @Test
    void itRefusesACountedReceiptAndTheSettlementOfItsReport() {
        TestChannel wine = TestChannel.of("Counted wine");
        wine.ship(wine.items(0, 2));
        DeliveryReceiptService.Count count = new DeliveryReceiptService.Count(
                List.of(wine.code(0), wine.code(1)), List.of(wine.code(2)), List.of(), false);
        Supplier<DeliveryReceiptService.Receipt> receive = () ->
                wine.asShop(() -> APPLICATION.the(DeliveryReceiptService.class).receive(count, HAMBURG));
        DiscrepancySettlementService discrepancySettlementService = APPLICATION.the(DiscrepancySettlementService.class);

        assertThat(refused(wine.shop(), "COUNTED_RECEIPT receive [3]", receive))
                .isEqualTo(new DeliveryReceiptService.NotReceived(List.of(REFUSAL)));
        assertThat(wine.asShop(discrepancySettlementService::all))
                .noneMatch(one -> one.ref().value().equals(wine.ref()));
        assertThat(receive.get()).isInstanceOf(DeliveryReceiptService.Received.class);
        APPLICATION.settle();

        String report = wine.asShop(discrepancySettlementService::all).stream()
                .filter(one -> one.ref().value().equals(wine.ref()))
                .findFirst()
                .orElseThrow()
                .report();
        Supplier<DiscrepancySettlementService.Settlement> sendBack = () -> wine.asShop(
                () -> discrepancySettlementService.settle(report, DeliveryDiscrepancyDecision.SEND_BACK, HAMBURG));
        assertThat(refused(wine.shop(), "SETTLEMENT ship [1]", sendBack))
                .isEqualTo(new DiscrepancySettlementService.NotSettled(REFUSAL));
        assertThat(sendBack.get()).isInstanceOf(DiscrepancySettlementService.Settled.class);
        APPLICATION.settle();
    }

    @Test
    void itRefusesACorrection() {
        TestChannel wine = TestChannel.of("Corrected wine");
        RecordingResult sale =
                wine.asBrand(() -> MOVEMENTS.record(new SellGoodsCommand(wine.items(0, 1), TestChannel.LYON)));
        TestChannel.certified(sale);
        CorrectRecordCommand correction = new CorrectRecordCommand(
                ((RecordingResult.Waiting) sale).outboxIds().getFirst(), Optional.empty());
        Supplier<RecordingResult> correct = () -> wine.asBrand(() -> MOVEMENTS.record(correction));

        assertThat(refused(wine.brand(), "CORRECTION correct [2]", correct)).isEqualTo(NOT_RECORDED);
        TestChannel.certified(correct.get());
    }

    @Test
    void itRefusesTheRowsOfAFileAndTheFillingOfCases() {
        TestChannel wine = TestChannel.of("Listed wine");
        MovementImportService movementImportService = APPLICATION.the(MovementImportService.class);
        byte[] bytes = ("code,region\n" + wine.code(0) + ",FR-ARA\n").getBytes(StandardCharsets.UTF_8);
        ImportResult.Preview run = (ImportResult.Preview)
                RULE.refusing(() -> wine.asBrand(() -> movementImportService.read("sell", bytes, ZoneOffset.UTC)));
        Supplier<ImportResult> commit =
                () -> wine.asBrand(() -> movementImportService.commit(run.file().id(), true));
        Supplier<RecordingResult> fill = () -> wine.asBrand(() -> MOVEMENTS.record(
                new FillCasesCommand(wine.items(6, 17), 6, true, (brand, count) -> List.of(), Optional.empty())));

        assertThat(run.check().faults())
                .extracting(fault -> fault.why().in(ENGLISH))
                .containsExactly(SENTENCE);
        assertThat(refused(wine.brand(), "PLAIN sell [1]", commit))
                .isEqualTo(new ImportResult.Refused(FieldFault.of("", "movements.nothing")));
        assertThat(refused(wine.brand(), "PLAIN pack [12]", fill)).isEqualTo(NOT_RECORDED);
        assertThat(commit.get()).isInstanceOf(ImportResult.Receipt.class);
        TestChannel.certified(fill.get());
    }

    @Test
    void aGatePutsARefusedPartAsideWithTheRulesText() {
        WORKS.register(0, 0, "", GOOD);
        WORKS.ship(0, 0);
        String gate = WORKS.gate(SamplingPlan.NOTHING);

        assertThat(RULE.refusing(() -> WORKS.scan(gate, WORKS.code(0)))).isEqualTo("QUARANTINE [AGAINST_RULE]");
        assertThat(asked()).containsExactly("GATE receive [1]");
        assertThat(newest(gate).words()).isEqualTo(SENTENCE);
        WORKS.settle();
        assertThat(WORKS.holder(0).value()).isEmpty();
        Supplier<GateReturnService.Outcome> sendBack = () -> WORKS.clerk(
                GateReturnService.class, gateReturnService -> gateReturnService.sendBack(WORKS.ref + "/0", "unwanted"));
        assertThat(refused(WORKS.maker, "GATE ship [1]", sendBack))
                .isEqualTo(new GateReturnService.NotCleared(REFUSAL));

        assertThat(WORKS.scan(gate, WORKS.code(0))).isEqualTo("ACCEPT");
    }

    @Test
    void aRefusedUnitComesInNeitherWholeNorOpened() {
        WORKS.register(2, 5, "", GOOD);
        String label = WORKS.pack(2, 5, 4).getFirst();
        WORKS.ship(2, 5);
        String gate = WORKS.gate(SamplingPlan.NOTHING);

        assertThat(RULE.refusing(() -> WORKS.scan(gate, label))).isEqualTo("QUARANTINE [AGAINST_RULE]");
        String unit = newest(gate).unit().orElseThrow().id();
        Supplier<GateReturnService.Outcome> open =
                () -> WORKS.clerk(GateReturnService.class, gateReturnService -> gateReturnService.open(unit));
        assertThat(refused(WORKS.maker, "GATE receive [4]", open)).isEqualTo(new GateReturnService.NotCleared(REFUSAL));
        WORKS.settle();
        assertThat(WORKS.holder(2).value()).isEmpty();

        assertThat(open.get()).isEqualTo(new GateReturnService.Cleared(4, 0));
    }

    @Test
    void aSecondPersonCannotOverruleIt() {
        WORKS.register(1, 1, "", TestWorks.THICK);
        WORKS.ship(1, 1);
        String gate = WORKS.gate(SamplingPlan.NOTHING);
        assertThat(RULE.refusing(() -> WORKS.scan(gate, WORKS.code(1)))).isEqualTo("QUARANTINE [OUT_OF_TOLERANCE]");
        String scan = newest(gate).id();
        GateOverrideService.Asked request = (GateOverrideService.Asked)
                WORKS.clerk(GateOverrideService.class, gateOverrideService -> gateOverrideService.ask(scan, "it fits"));
        Supplier<ApprovalService.Decision> approve = () -> WORKS.admin(
                ApprovalService.class, approvalService -> approvalService.decide(request.approvalId(), true));

        assertThat(refused(WORKS.maker, "GATE receive [1]", approve))
                .isEqualTo(new ApprovalService.Hindered(REFUSAL.code(), REFUSAL.arguments()));
        assertThat(approve.get()).isInstanceOf(ApprovalService.Decided.class);
    }

    private static GateScan newest(String gate) {
        return WORKS.clerk(
                        DecidedScanQueries.class,
                        decidedScanQueries -> decidedScanQueries.newest(gate, Long.MAX_VALUE, 1))
                .orElseThrow()
                .getFirst()
                .scan();
    }

    @Test
    void itRefusesEachStepAtABench() {
        WORKS.register(6, 7, "L-7", GOOD);
        WORKS.ship(6, 7);
        String gate = WORKS.gate(SamplingPlan.NOTHING);
        assertThat(List.of(WORKS.scan(gate, WORKS.code(6)), WORKS.scan(gate, WORKS.code(7))))
                .containsOnly("ACCEPT");
        ProductId brake = WORKS.maker.product("Brake");
        String code = WORKS.codes(WORKS.maker.codes(brake, 1), 1).getFirst();
        WORKS.admin(
                BillOfMaterialService.class,
                billOfMaterialService -> billOfMaterialService.save(
                        brake, List.of(new BillOfMaterialView.Line(WORKS.seal, 2, TracingMode.LOT))));
        WORKS.settle();
        AssemblyService.Scanned bench =
                new AssemblyService.Scanned(code, List.of(), List.of(new AssemblyRecorder.Amount("L-7", 2)));
        AssemblyRecorder.Flow made = new AssemblyRecorder.Flow(CountedPartsStatement.Flow.IN, 10, Optional.empty());
        ProductId bolt = WORKS.maker.product("Bolt");

        atBench("assemble [1, 2]", assemblyService -> assemblyService.assemble(bench, true, PLACE));
        atBench("disassemble [1, 2]", assemblyService -> assemblyService.takeOut(bench, PLACE));
        atBench("destroy [1]", assemblyService -> assemblyService.scrap(List.of(WORKS.code(6)), "torn", PLACE));
        atBench("stock [10]", assemblyService -> assemblyService.count(bolt, "B-1", made, PLACE));
    }

    private static void atBench(String expected, Function<AssemblyService, RecordingResult> step) {
        assertThat(refused(WORKS.maker, "ASSEMBLY " + expected, () -> WORKS.clerk(AssemblyService.class, step)))
                .isEqualTo(NOT_RECORDED);
        WORKS.recorded(WORKS.clerk(AssemblyService.class, step));
    }
}
