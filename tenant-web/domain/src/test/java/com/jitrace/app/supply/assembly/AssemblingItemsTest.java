package com.jitrace.app.supply.assembly;

import static com.jitrace.app.testing.TestWorks.GOOD;
import static com.jitrace.app.testing.TestWorks.PLACE;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.capture.AssemblyRecorder;
import com.jitrace.app.goods.capture.MovingItems;
import com.jitrace.app.goods.capture.Recorded;
import com.jitrace.app.goods.capture.Selection;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.part.Tracing;
import com.jitrace.app.supply.receiving.HoldingParts;
import com.jitrace.app.supply.receiving.PartHold;
import com.jitrace.app.supply.receiving.Sampling;
import com.jitrace.app.testing.TestWorks;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class AssemblingItemsTest {
    private final TestWorks works = new TestWorks(6);
    private final String brake = works.maker.product("Brake");
    private final List<String> brakes = works.codes(works.maker.codes(brake, 3), 3);

    @Test
    void anItemIsMadeBuiltFromASuppliersLotAndCheckedBeforeItLeaves() {
        works.register(0, 5, "L-7", GOOD);
        String label = works.pack(0, 5, 6).getFirst();
        works.ship(0, 5);
        works.scan(works.gate(Sampling.NOTHING), label);
        works.clerk(HoldingParts.class, it -> it.hold(PartHold.Target.ofItems(works.ref, 0, 0), "suspect"));
        bill(2);
        works.settle();
        assertThat(check(0)).containsExactly("assembly.check-not-built");
        assertThat(build(0, 2)).isEmpty();
        assertThat(build(1, 2)).as("before the chain has the first").isEmpty();
        assertThat(build(2, 2)).as("one is left and one is held").contains("assembly.lot-short");
        works.settle();
        assertThat(ship(0)).containsExactly("capture.unchecked");
        assertThat(check(0)).isEmpty();
        assertThat(check(1)).isEmpty();
        works.recorded(works.clerk(AssemblingItems.class, it -> it.takeOut(bench(0, 1), PLACE)));
        assertThat(ship(0)).containsExactly("capture.incomplete");
        assertThat(check(0)).containsExactly("assembly.check-incomplete");
        assertThat(build(0, 1)).isEmpty();
        works.settle();
        assertThat(ship(0)).as("rework needs a new check").containsExactly("capture.unchecked");
        works.application.clock().move(Duration.ofMinutes(1));
        bill(3);
        assertThat(ship(1)).as("finished by the bill of its day").isEmpty();
        works.recorded(works.clerk(AssemblingItems.class, it -> it.scrap(List.of(works.code(0)), "torn", PLACE)));
        assertThat(works.as(Role.AUDITOR, CheckingItems.class, it -> it.steps(works.ref, 0))
                        .getFirst()
                        .words())
                .isEqualTo("torn");
    }

    private void bill(int seals) {
        works.admin(
                DesigningProducts.class, it -> it.save(brake, List.of(new Bill.Line(works.seal, seals, Tracing.LOT))));
    }

    private AssemblingItems.Scanned bench(int index, int seals) {
        return new AssemblingItems.Scanned(
                brakes.get(index), List.of(), List.of(new AssemblyRecorder.Amount("L-7", seals)));
    }

    private List<String> build(int index, int seals) {
        return faults(works.clerk(AssemblingItems.class, it -> it.assemble(bench(index, seals), true, PLACE)));
    }

    private List<String> check(int index) {
        return works.clerk(CheckingItems.class, it -> it.release(List.of(brakes.get(index)), "")).stream()
                .map(Recorded.Trouble::code)
                .toList();
    }

    private List<String> ship(int index) {
        return faults(works.admin(
                MovingItems.class, it -> it.ship(Selection.Codes.of(brakes.get(index)), works.supplierParty, PLACE)));
    }

    private static List<String> faults(Recorded recorded) {
        return recorded instanceof Recorded.NotRecorded not
                ? not.troubles().stream().map(Recorded.Trouble::code).toList()
                : List.of();
    }
}
