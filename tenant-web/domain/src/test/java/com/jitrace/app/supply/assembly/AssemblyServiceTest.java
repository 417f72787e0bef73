package com.jitrace.app.supply.assembly;

import static com.jitrace.app.testing.TestWorks.GOOD;
import static com.jitrace.app.testing.TestWorks.PLACE;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.AssemblyRecorder;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.supply.gate.SamplingPlan;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.recall.RecallNotice;
import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.app.supply.receiving.PartHoldService;
import com.jitrace.app.testing.TestBacklog;
import com.jitrace.app.testing.TestWorks;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.RecallScope;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AssemblyServiceTest {
    private final TestWorks works = new TestWorks(6);
    private final ProductId brake = works.maker.product("Brake");
    private final List<String> brakes = works.codes(works.maker.codes(brake, 3), 3);

    @Test
    void anItemIsMadeBuiltFromASuppliersLotAndCheckedBeforeItLeaves() {
        stockSeals();
        hold(PartHold.Target.ofItems(works.ref, 0, 0));
        bill(2);
        works.settle();
        assertThat(check(0)).containsExactly("assembly.check-not-built");
        assertThat(build(0, 2)).isEmpty();
        assertThat(build(1, 2)).as("before the chain has the first").isEmpty();
        assertThat(build(2, 2)).as("one is left and one is held").contains("assembly.lot-blocked");
        works.settle();
        assertThat(ship(0)).containsExactly("capture.unchecked");
        assertThat(check(0)).isEmpty();
        assertThat(check(1)).isEmpty();
        works.recorded(
                works.clerk(AssemblyService.class, assemblyService -> assemblyService.takeOut(bench(0, 1), PLACE)));
        assertThat(ship(0)).containsExactly("capture.incomplete");
        assertThat(check(0)).containsExactly("assembly.check-incomplete");
        assertThat(build(0, 1)).isEmpty();
        works.settle();
        assertThat(ship(0)).as("rework needs a new check").containsExactly("capture.unchecked");
        works.application.clock().move(Duration.ofMinutes(1));
        bill(3);
        assertThat(ship(1)).as("finished by the bill of its day").isEmpty();
        works.recorded(works.clerk(
                AssemblyService.class,
                assemblyService -> assemblyService.scrap(List.of(works.code(0)), "torn", PLACE)));
        assertThat(works.as(
                                Role.AUDITOR,
                                FinalInspectionService.class,
                                finalInspectionService -> finalInspectionService.steps(works.ref, 0))
                        .getFirst()
                        .words())
                .isEqualTo("torn");
    }

    @Test
    void piecesOfAnItemBehindABacklogAreNotPickedAgain() {
        stockSeals();
        bill(4);
        works.settle();
        TestBacklog.fill(works.maker.id());

        List<List<String>> faults = List.of(build(0, 4), build(1, 4));
        works.settle();

        assertThat(faults.getFirst()).isEmpty();
        assertThat(faults.getLast()).contains("assembly.lot-short");
    }

    @Test
    void anItemStaysWhileAPartInItIsHeld() {
        stockSeals();
        bill(2);
        works.settle();
        IntStream.range(0, 3).forEach(index -> assertThat(build(index, 2)).isEmpty());
        works.settle();
        assertThat(check(0)).isEmpty();
        String hold = hold(PartHold.Target.ofItems(works.ref, 1, 2));

        assertThat(ship(0)).as("checked before the hold").containsExactly("capture.blocked-parts");
        assertThat(check(1)).containsExactly("assembly.check-blocked");
        assertThat(check(2)).as("its seals are not held").isEmpty();
        assertThat(ship(2)).isEmpty();

        assertThat(asSecond(() -> works.application.the(PartHoldService.class).lift(hold)))
                .isTrue();
        assertThat(ship(0)).isEmpty();
        assertThat(check(1)).isEmpty();
    }

    @Test
    void aRecalledPartStopsTheItemTwoLevelsAbove() {
        stockSeals();
        bill(2);
        ProductId bicycle = works.maker.product("Bicycle");
        String batch = works.maker.codes(bicycle, 1);
        String code = works.codes(batch, 1).getFirst();
        works.admin(
                BillOfMaterialService.class,
                billOfMaterialService -> billOfMaterialService.save(
                        bicycle, List.of(new BillOfMaterialView.Line(brake, 1, TracingMode.PIECE))));
        works.settle();
        assertThat(build(0, 2)).isEmpty();
        works.settle();
        AssemblyService.Scanned bench = new AssemblyService.Scanned(code, List.of(brakes.getFirst()), List.of());
        works.recorded(
                works.clerk(AssemblyService.class, assemblyService -> assemblyService.assemble(bench, true, PLACE)));
        assertThat(check(code)).isEmpty();

        recall(works.ref.value());
        assertThat(ship(code)).containsExactly("capture.blocked-parts");
        recall(batch);
        assertThat(ship(code)).as("now it goes only back").containsExactly("capture.only-back");
    }

    @Test
    void aHeldLotOfCountedPiecesStopsTheItem() {
        ProductId bolt = works.maker.product("Bolt");
        works.admin(
                BillOfMaterialService.class,
                billOfMaterialService -> billOfMaterialService.save(
                        brake, List.of(new BillOfMaterialView.Line(bolt, 2, TracingMode.LOT))));
        works.settle();
        AssemblyRecorder.Flow made = new AssemblyRecorder.Flow(CountedPartsStatement.Flow.IN, 10, Optional.empty());
        works.recorded(
                works.clerk(AssemblyService.class, assemblyService -> assemblyService.count(bolt, "L-7", made, PLACE)));
        assertThat(build(0, 2)).isEmpty();
        works.settle();
        assertThat(check(0)).isEmpty();
        LotRepository lotRepository = works.application.the(LotRepository.class);

        hold(PartHold.Target.ofLot(
                works.read(() -> lotRepository.labelled("L-7")).getFirst().id()));

        assertThat(ship(0)).containsExactly("capture.blocked-parts");
    }

    private void stockSeals() {
        works.register(0, 5, "L-7", GOOD);
        String label = works.pack(0, 5, 6).getFirst();
        works.ship(0, 5);
        works.scan(works.gate(SamplingPlan.NOTHING), label);
    }

    private String hold(PartHold.Target target) {
        return ((PartHoldService.Placed)
                        works.clerk(PartHoldService.class, partHoldService -> partHoldService.hold(target, "suspect")))
                .id();
    }

    private void recall(String batch) {
        RecallService.Asked asked = (RecallService.Asked) works.admin(
                RecallService.class,
                recallService -> recallService.ask(
                        List.of(new RecallScope.OfBatch(batch)), new RecallNotice("It leaks", "Do not ride")));
        asSecond(() -> works.application.the(ApprovalService.class).decide(asked.approvalId(), true));
        works.settle();
    }

    private <T> T asSecond(Supplier<T> work) {
        return works.application.as(
                new SignedInUser(
                        "2".repeat(32), works.maker.id().value(), "Second", "Brakes", Set.of(Role.BRAND_ADMIN)),
                work);
    }

    private void bill(int seals) {
        works.admin(
                BillOfMaterialService.class,
                billOfMaterialService -> billOfMaterialService.save(
                        brake, List.of(new BillOfMaterialView.Line(works.seal, seals, TracingMode.LOT))));
    }

    private AssemblyService.Scanned bench(int index, int seals) {
        return new AssemblyService.Scanned(
                brakes.get(index), List.of(), List.of(new AssemblyRecorder.Amount("L-7", seals)));
    }

    private List<String> build(int index, int seals) {
        return faults(works.clerk(
                AssemblyService.class, assemblyService -> assemblyService.assemble(bench(index, seals), true, PLACE)));
    }

    private List<String> check(int index) {
        return check(brakes.get(index));
    }

    private List<String> check(String code) {
        return works
                .clerk(
                        FinalInspectionService.class,
                        finalInspectionService -> finalInspectionService
                                .release(List.of(code), "")
                                .refusals())
                .stream()
                .map(MovementRefusal::code)
                .toList();
    }

    private List<String> ship(int index) {
        return ship(brakes.get(index));
    }

    private List<String> ship(String code) {
        return faults(works.admin(
                MovementService.class,
                movementService -> movementService.record(
                        new ShipGoodsCommand(GoodsSelection.Codes.of(code), works.supplierParty, PLACE))));
    }

    private static List<String> faults(RecordingResult recorded) {
        return recorded instanceof RecordingResult.NotRecorded not
                ? not.refusals().stream().map(MovementRefusal::code).toList()
                : List.of();
    }
}
