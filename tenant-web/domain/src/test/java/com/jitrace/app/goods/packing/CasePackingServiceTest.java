package com.jitrace.app.goods.packing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.SubmissionGoodsService;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.insight.stock.UnitListQueries;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CasePackingServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final TestChannel wine = TestChannel.of("Wine off the line");

    private CasePackingService.Outcome pack(GoodsSelection.Range items, int each, boolean pallet) {
        return wine.asBrand(() -> APPLICATION
                .the(CasePackingService.class)
                .pack(new CasePackingService.Line(items, "", each, pallet), Optional.of(TestChannel.LYON)));
    }

    private List<OutboxMessage> newest(int rows) {
        return APPLICATION.the(Outbox.class).newest(wine.brand().id(), rows);
    }

    @Test
    void aHundredCasesAndTheirPalletAreOneRecordThatNamesThePallet() {
        String ref = wine.brand().codes(wine.product(), 600);

        CasePackingService.Packed packed =
                (CasePackingService.Packed) pack(new GoodsSelection.Range(new BatchRef(ref), 0, 597), 6, true);
        APPLICATION.settle();

        assertThat(packed).isEqualTo(new CasePackingService.Packed(598, 100, packed.pallet()));
        assertThat(newest(2))
                .extracting(OutboxMessage::subject, OutboxMessage::state)
                .containsExactly(tuple("pack", OutboxMessage.State.FINAL), tuple("release", OutboxMessage.State.FINAL));
        assertThat(wine.asBrand(() -> APPLICATION
                        .the(UnitListQueries.class)
                        .page(ListQuery.FIRST_PAGE)
                        .rows()))
                .extracting(UnitListQueries.UnitRow::cases, UnitListQueries.UnitRow::items)
                .contains(tuple(100, Map.of(ref, 598L)));
        long record = newest(1).getFirst().id();
        assertThat(wine.asBrand(
                        () -> APPLICATION.the(SubmissionGoodsService.class).of(List.of(record))))
                .isEqualTo(Map.of(
                        record, new SubmissionGoodsService.About(List.of(packed.pallet()), 1, List.of(ref), 598)));
    }

    @Test
    void aLotForReleasedItemsIsRefusedWithTheWayOut() {
        CasePackingService.Line line = new CasePackingService.Line(wine.items(0, 5), "L-9", 6, false);

        CasePackingService.Stopped stopped = (CasePackingService.Stopped)
                wine.asBrand(() -> APPLICATION.the(CasePackingService.class).pack(line, Optional.of(TestChannel.LYON)));

        assertThat(stopped.refusals())
                .extracting(MovementRefusal::code)
                .containsExactly("capture.released", "cases.lot-too-late");
    }

    @Test
    void noCaseIsPackedWhenSomeItemsAreInACaseAlready() {
        assertThat(pack(wine.items(6, 11), 6, false)).isEqualTo(new CasePackingService.Packed(6, 1, ""));
        long before = newest(1).getFirst().id();

        CasePackingService.Stopped stopped = (CasePackingService.Stopped) pack(wine.items(0, 17), 6, true);

        assertThat(stopped.refusals())
                .extracting(MovementRefusal::subject, MovementRefusal::code)
                .containsExactly(tuple(wine.ref() + "/6-11", "capture.packed"));
        assertThat(newest(1).getFirst().id()).isEqualTo(before);
        APPLICATION.settle();
    }
}
