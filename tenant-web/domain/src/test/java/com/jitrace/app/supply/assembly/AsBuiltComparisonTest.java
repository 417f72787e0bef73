package com.jitrace.app.supply.assembly;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.recording.AssemblyItemAndPartsState;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Produces each fault of an assembly by its real cause, and checks the missing parts. */
class AsBuiltComparisonTest {
    private static final OrganisationId MAKER = new OrganisationId("a".repeat(32));
    private static final OrganisationId OTHER = new OrganisationId("b".repeat(32));
    private static final ProductId CAR = new ProductId("c".repeat(32));
    private static final ProductId WHEEL = new ProductId("d".repeat(32));
    private static final ProductId SCREW = new ProductId("e".repeat(32));
    private static final ProductId OIL = new ProductId("f".repeat(32));
    private static final String LOT = "1".repeat(32);
    private static final BillOfMaterialView BILL = new BillOfMaterialView(
            CAR,
            1,
            List.of(
                    new BillOfMaterialView.Line(WHEEL, 4, TracingMode.PIECE),
                    new BillOfMaterialView.Line(SCREW, 20, TracingMode.LOT),
                    new BillOfMaterialView.Line(OIL, 5, TracingMode.NONE)));
    private static final ItemState HERE =
            ItemState.UNTOLD.withStatus(ItemState.RELEASED).withCustodian(new PartyId("me"));

    private final List<AssemblyItemAndPartsState.Piece> parts = new ArrayList<>();
    private final List<AssemblyItemAndPartsState.Counted> counted = new ArrayList<>();
    private final Map<ProductId, Long> inside = new HashMap<>();
    private AssemblyItemAndPartsState.Piece item = piece("CAR", CAR, HERE);
    private BillOfMaterialView bill = BILL;

    @Test
    void everythingOfTheBillIsThere() {
        wheels(4);
        counted.add(new AssemblyItemAndPartsState.Counted(LOT, SCREW, 20, 100));
        AsBuiltComparison built = build(true);
        assertThat(built.refusals()).isEmpty();
        assertThat(built.complete()).isTrue();
        assertThat(built.lines()).as("oil is not followed").hasSize(2);
    }

    @Test
    void whatIsMissingIsAFaultUnlessMoreFollows() {
        wheels(3);
        assertThat(build(true).refusals())
                .containsExactlyInAnyOrder(
                        new MovementRefusal(WHEEL.value(), "assembly.missing"),
                        new MovementRefusal(SCREW.value(), "assembly.missing"));
        assertThat(build(false).refusals()).isEmpty();
        assertThat(build(false).lines().stream().mapToLong(AsBuiltComparison.Line::missing))
                .containsExactlyInAnyOrder(1L, 20L);
    }

    @Test
    void whatIsInsideAlreadyCounts() {
        inside.put(WHEEL, 2L);
        inside.put(SCREW, 20L);
        wheels(2);
        assertThat(build(true).refusals()).isEmpty();
        wheels(1);
        assertThat(codes()).containsExactly("assembly.surplus");
    }

    @Test
    void countedPiecesAreNotMoreThanThereAreAndNotMoreThanAreNeeded() {
        wheels(4);
        counted.add(new AssemblyItemAndPartsState.Counted(LOT, SCREW, 20, 19));
        assertThat(codes()).contains("assembly.stock");
        counted.set(0, new AssemblyItemAndPartsState.Counted(LOT, SCREW, 21, 100));
        assertThat(codes()).contains("assembly.surplus");
        counted.set(0, new AssemblyItemAndPartsState.Counted(LOT, WHEEL, 1, 100));
        assertThat(codes()).contains("assembly.not-counted");
        counted.set(0, new AssemblyItemAndPartsState.Counted(LOT, ProductId.NONE, 1, 100));
        assertThat(codes()).contains("assembly.lot-unknown");
    }

    @Test
    void aPartThatIsNotTracedNeedsNeitherCodeNorLot() {
        assertThat(cause(piece("P", OIL, HERE))).isEqualTo("assembly.not-traced");
        counted.add(new AssemblyItemAndPartsState.Counted(LOT, OIL, 1, 100));
        assertThat(build(false).refusals()).contains(new MovementRefusal(LOT, "assembly.not-traced"));
    }

    @Test
    void aPartThatCannotBeUsedIsNamedWithItsCause() {
        assertThat(cause(piece("P", WHEEL, HERE.withStatus(ItemState.CONSUMED))))
                .isEqualTo("assembly.consumed");
        assertThat(cause(piece("P", WHEEL, HERE.withStatus(ItemState.DESTROYED))))
                .isEqualTo("assembly.scrapped");
        assertThat(cause(piece("P", WHEEL, HERE.withStatus(ItemState.ISSUED)))).isEqualTo("assembly.not-commissioned");
        assertThat(cause(piece("P", WHEEL, ItemState.UNTOLD))).isEqualTo("assembly.not-here");
        assertThat(cause(piece("P", WHEEL, HERE, MAKER, false))).isEqualTo("assembly.not-here");
        assertThat(cause(piece("P", WHEEL, HERE, OTHER, true))).isEqualTo("assembly.foreign");
        assertThat(cause(piece("P", CAR, HERE))).isEqualTo("assembly.not-on-bill");
        assertThat(cause(piece("P", SCREW, HERE))).isEqualTo("assembly.not-by-code");
        assertThat(cause(item)).isEqualTo("assembly.itself");
    }

    @Test
    void theItemItselfIsReleasedLooseAndHere() {
        wheels(4);
        item = piece("CAR", CAR, HERE.withStatus(ItemState.ISSUED));
        assertThat(codes()).contains("assembly.item-not-commissioned");
        item = piece("CAR", CAR, HERE.withUnit("2".repeat(32)));
        assertThat(codes()).contains("assembly.item-packed");
        item = piece("CAR", CAR, HERE, MAKER, false);
        assertThat(codes()).contains("assembly.item-not-here");
        item = piece("CAR", CAR, HERE);
        bill = new BillOfMaterialView(CAR, 0, List.of());
        assertThat(codes()).containsExactly("assembly.no-bill");
    }

    @Test
    void aBillNamesEveryPartOnceAndNeverItself() {
        BillOfMaterialView.Line wheel = new BillOfMaterialView.Line(WHEEL, 4, TracingMode.PIECE);
        assertThat(BILL.fault()).isEmpty();
        assertThat(new BillOfMaterialView(CAR, 0, List.of()).fault()).contains("assembly.bill-empty");
        assertThat(new BillOfMaterialView(CAR, 0, List.of(wheel, wheel)).fault())
                .contains("assembly.bill-twice");
        assertThat(new BillOfMaterialView(WHEEL, 0, List.of(wheel)).fault()).contains("assembly.bill-itself");
    }

    private String cause(AssemblyItemAndPartsState.Piece part) {
        parts.clear();
        parts.add(part);
        return build(false).refusals().get(0).code();
    }

    private List<String> codes() {
        return build(false).refusals().stream().map(MovementRefusal::code).toList();
    }

    private AsBuiltComparison build(boolean whole) {
        return AsBuiltComparison.of(
                bill, new AssemblyItemAndPartsState(Optional.of(item), parts, counted, inside, List.of()), whole);
    }

    private void wheels(int more) {
        for (int i = 0; i < more; i++) {
            parts.add(piece("W" + parts.size(), WHEEL, HERE));
        }
    }

    private static AssemblyItemAndPartsState.Piece piece(String code, ProductId product, ItemState state) {
        return piece(code, product, state, MAKER, true);
    }

    private static AssemblyItemAndPartsState.Piece piece(
            String code, ProductId product, ItemState state, OrganisationId brand, boolean held) {
        return new AssemblyItemAndPartsState.Piece(code, new BatchRef("7F3KQ"), 1, product, brand, state, held);
    }
}
