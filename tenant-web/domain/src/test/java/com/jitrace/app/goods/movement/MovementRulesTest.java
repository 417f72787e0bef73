package com.jitrace.app.goods.movement;

import static com.jitrace.app.testing.TestRule.REFUSAL;
import static com.jitrace.app.testing.TestRule.SENTENCE;
import static com.jitrace.app.testing.TestWorks.GOOD;
import static com.jitrace.app.testing.TestWorks.PLACE;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.delivery.DeliveryDecision;
import com.jitrace.app.goods.delivery.ReceivingGoods;
import com.jitrace.app.goods.delivery.SettlingDeliveries;
import com.jitrace.app.goods.fileimport.ImportingMovements;
import com.jitrace.app.goods.movement.command.CorrectRecord;
import com.jitrace.app.goods.movement.command.FillCases;
import com.jitrace.app.goods.movement.command.SellGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.organisation.approval.TwoPersons;
import com.jitrace.app.organisation.importing.ImportOutcome;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.assembly.AssemblingItems;
import com.jitrace.app.supply.assembly.Bill;
import com.jitrace.app.supply.assembly.DesigningProducts;
import com.jitrace.app.supply.gate.Sampling;
import com.jitrace.app.supply.part.Tracing;
import com.jitrace.app.supply.receiving.ClearingGates;
import com.jitrace.app.supply.receiving.DecidedScanQueries;
import com.jitrace.app.supply.receiving.GateScan;
import com.jitrace.app.supply.receiving.OverridingDecisions;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestRule;
import com.jitrace.app.testing.TestWorks;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.Stock;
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
    private static final RecordingMovements MOVEMENTS = APPLICATION.the(RecordingMovements.class);
    private static final Texts ENGLISH = Texts.in(Language.ENGLISH);
    private static final Recorded NOT_RECORDED = new Recorded.NotRecorded(List.of(REFUSAL));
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
                        + one.shares().stream().map(BrandShare::count).toList())
                .distinct()
                .toList();
    }

    private static List<String> outbox(TestOrganisation self) {
        return APPLICATION.the(Databases.class).of(self.id(), Sql.of("SELECT id FROM outbox ORDER BY id")::texts);
    }

    @Test
    void itRefusesACountedReceiptAndTheSettlementOfItsReport() {
        TestChannel wine = TestChannel.of("Counted wine");
        wine.ship(wine.items(0, 2));
        ReceivingGoods.Count count =
                new ReceivingGoods.Count(List.of(wine.code(0), wine.code(1)), List.of(wine.code(2)), List.of(), false);
        Supplier<ReceivingGoods.Receipt> receive =
                () -> wine.asShop(() -> APPLICATION.the(ReceivingGoods.class).receive(count, HAMBURG));
        SettlingDeliveries settling = APPLICATION.the(SettlingDeliveries.class);

        assertThat(refused(wine.shop(), "COUNTED_RECEIPT receive [3]", receive))
                .isEqualTo(new ReceivingGoods.NotReceived(List.of(REFUSAL)));
        assertThat(wine.asShop(settling::all)).noneMatch(one -> one.ref().equals(wine.ref()));
        assertThat(receive.get()).isInstanceOf(ReceivingGoods.Received.class);
        APPLICATION.settle();

        String report = wine.asShop(settling::all).stream()
                .filter(one -> one.ref().equals(wine.ref()))
                .findFirst()
                .orElseThrow()
                .report();
        Supplier<SettlingDeliveries.Settlement> sendBack =
                () -> wine.asShop(() -> settling.settle(report, DeliveryDecision.SEND_BACK, HAMBURG));
        assertThat(refused(wine.shop(), "SETTLEMENT ship [1]", sendBack))
                .isEqualTo(new SettlingDeliveries.NotSettled(REFUSAL));
        assertThat(sendBack.get()).isInstanceOf(SettlingDeliveries.Settled.class);
        APPLICATION.settle();
    }

    @Test
    void itRefusesACorrection() {
        TestChannel wine = TestChannel.of("Corrected wine");
        Recorded sale = wine.asBrand(() -> MOVEMENTS.record(new SellGoods(wine.items(0, 1), TestChannel.LYON)));
        TestChannel.certified(sale);
        CorrectRecord correction =
                new CorrectRecord(((Recorded.Waiting) sale).outboxIds().getFirst(), Optional.empty());
        Supplier<Recorded> correct = () -> wine.asBrand(() -> MOVEMENTS.record(correction));

        assertThat(refused(wine.brand(), "CORRECTION correct [2]", correct)).isEqualTo(NOT_RECORDED);
        TestChannel.certified(correct.get());
    }

    @Test
    void itRefusesTheRowsOfAFileAndTheFillingOfCases() {
        TestChannel wine = TestChannel.of("Listed wine");
        ImportingMovements importing = APPLICATION.the(ImportingMovements.class);
        byte[] bytes = ("code,region\n" + wine.code(0) + ",FR-ARA\n").getBytes(StandardCharsets.UTF_8);
        ImportOutcome.Preview run = (ImportOutcome.Preview)
                RULE.refusing(() -> wine.asBrand(() -> importing.read("sell", bytes, ZoneOffset.UTC)));
        Supplier<ImportOutcome> commit =
                () -> wine.asBrand(() -> importing.commit(run.file().id(), true));
        Supplier<Recorded> fill = () -> wine.asBrand(() -> MOVEMENTS.record(
                new FillCases(wine.items(6, 17), 6, true, (brand, count) -> List.of(), Optional.empty())));

        assertThat(run.check().faults())
                .extracting(fault -> fault.why().in(ENGLISH))
                .containsExactly(SENTENCE);
        assertThat(refused(wine.brand(), "PLAIN sell [1]", commit))
                .isEqualTo(new ImportOutcome.Refused(FieldFault.of("", "movements.nothing")));
        assertThat(refused(wine.brand(), "PLAIN pack [12]", fill)).isEqualTo(NOT_RECORDED);
        assertThat(commit.get()).isInstanceOf(ImportOutcome.Receipt.class);
        TestChannel.certified(fill.get());
    }

    @Test
    void aGatePutsARefusedPartAsideWithTheRulesText() {
        WORKS.register(0, 0, "", GOOD);
        WORKS.ship(0, 0);
        String gate = WORKS.gate(Sampling.NOTHING);

        assertThat(RULE.refusing(() -> WORKS.scan(gate, WORKS.code(0)))).isEqualTo("QUARANTINE [AGAINST_RULE]");
        assertThat(asked()).containsExactly("GATE receive [1]");
        assertThat(newest(gate).words()).isEqualTo(SENTENCE);
        WORKS.settle();
        assertThat(WORKS.holder(0)).isEmpty();
        Supplier<ClearingGates.Outcome> sendBack =
                () -> WORKS.clerk(ClearingGates.class, it -> it.sendBack(WORKS.ref + "/0", "unwanted"));
        assertThat(refused(WORKS.maker, "GATE ship [1]", sendBack)).isEqualTo(new ClearingGates.NotCleared(REFUSAL));

        assertThat(WORKS.scan(gate, WORKS.code(0))).isEqualTo("ACCEPT");
    }

    @Test
    void aRefusedUnitComesInNeitherWholeNorOpened() {
        WORKS.register(2, 5, "", GOOD);
        String label = WORKS.pack(2, 5, 4).getFirst();
        WORKS.ship(2, 5);
        String gate = WORKS.gate(Sampling.NOTHING);

        assertThat(RULE.refusing(() -> WORKS.scan(gate, label))).isEqualTo("QUARANTINE [AGAINST_RULE]");
        String unit = newest(gate).unit().orElseThrow().id();
        Supplier<ClearingGates.Outcome> open = () -> WORKS.clerk(ClearingGates.class, it -> it.open(unit));
        assertThat(refused(WORKS.maker, "GATE receive [4]", open)).isEqualTo(new ClearingGates.NotCleared(REFUSAL));
        WORKS.settle();
        assertThat(WORKS.holder(2)).isEmpty();

        assertThat(open.get()).isEqualTo(new ClearingGates.Cleared(4, 0));
    }

    @Test
    void aSecondPersonCannotOverruleIt() {
        WORKS.register(1, 1, "", TestWorks.THICK);
        WORKS.ship(1, 1);
        String gate = WORKS.gate(Sampling.NOTHING);
        assertThat(RULE.refusing(() -> WORKS.scan(gate, WORKS.code(1)))).isEqualTo("QUARANTINE [OUT_OF_TOLERANCE]");
        String scan = newest(gate).id();
        OverridingDecisions.Asked request =
                (OverridingDecisions.Asked) WORKS.clerk(OverridingDecisions.class, it -> it.ask(scan, "it fits"));
        Supplier<TwoPersons.Decision> approve =
                () -> WORKS.admin(TwoPersons.class, it -> it.decide(request.approvalId(), true));

        assertThat(refused(WORKS.maker, "GATE receive [1]", approve))
                .isEqualTo(new TwoPersons.Hindered(REFUSAL.code(), REFUSAL.arguments()));
        assertThat(approve.get()).isInstanceOf(TwoPersons.Decided.class);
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
        String gate = WORKS.gate(Sampling.NOTHING);
        assertThat(List.of(WORKS.scan(gate, WORKS.code(6)), WORKS.scan(gate, WORKS.code(7))))
                .containsOnly("ACCEPT");
        String brake = WORKS.maker.product("Brake");
        String code = WORKS.codes(WORKS.maker.codes(brake, 1), 1).getFirst();
        WORKS.admin(DesigningProducts.class, it -> it.save(brake, List.of(new Bill.Line(WORKS.seal, 2, Tracing.LOT))));
        WORKS.settle();
        AssemblingItems.Scanned bench =
                new AssemblingItems.Scanned(code, List.of(), List.of(new AssemblyRecorder.Amount("L-7", 2)));
        AssemblyRecorder.Flow made = new AssemblyRecorder.Flow(Stock.Flow.IN, 10, Optional.empty());
        String bolt = WORKS.maker.product("Bolt");

        atBench("assemble [1, 2]", it -> it.assemble(bench, true, PLACE));
        atBench("disassemble [1, 2]", it -> it.takeOut(bench, PLACE));
        atBench("destroy [1]", it -> it.scrap(List.of(WORKS.code(6)), "torn", PLACE));
        atBench("stock [10]", it -> it.count(bolt, "B-1", made, PLACE));
    }

    private static void atBench(String expected, Function<AssemblingItems, Recorded> step) {
        assertThat(refused(WORKS.maker, "ASSEMBLY " + expected, () -> WORKS.clerk(AssemblingItems.class, step)))
                .isEqualTo(NOT_RECORDED);
        WORKS.recorded(WORKS.clerk(AssemblingItems.class, step));
    }
}
