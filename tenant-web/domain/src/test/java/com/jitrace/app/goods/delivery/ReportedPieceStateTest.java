package com.jitrace.app.goods.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.delivery.DamagedOrMissingGoodsReport.Kind;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.ItemNumberRange;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReportedPieceStateTest {
    private static final ItemState SENT = held("winery", "shop");
    private static final ItemState RECEIVED = held("shop", "");
    private static final ItemState SENT_BACK = held("shop", "winery");

    @Test
    void missingPiecesAreLookedForUntilTheRecordSaysWhereTheyAre() {
        DamagedOrMissingGoodsReport.Subject missing = subject(Kind.MISSING, false);
        assertThat(ReportedPieceState.of(missing, SENT)).isEqualTo(ReportedPieceState.ON_THE_WAY);
        assertThat(ReportedPieceState.of(missing, RECEIVED)).isEqualTo(ReportedPieceState.TURNED_UP);
        assertThat(ReportedPieceState.of(missing, held("winery", ""))).isEqualTo(ReportedPieceState.WITH_SENDER);
        assertThat(ReportedPieceState.of(missing, ItemState.UNTOLD)).isEqualTo(ReportedPieceState.WITH_SENDER);
        assertThat(ReportedPieceState.of(missing, SENT.withStatus(ItemState.CANCELLED)))
                .isEqualTo(ReportedPieceState.WRITTEN_OFF);
    }

    @Test
    void damagedPiecesAndThoseOfAReceivedUnitAreAtTheReceiverUntilTheyGoBack() {
        for (DamagedOrMissingGoodsReport.Subject subject :
                List.of(subject(Kind.DAMAGED, false), subject(Kind.MISSING, true))) {
            assertThat(ReportedPieceState.of(subject, RECEIVED)).isEqualTo(ReportedPieceState.AT_RECEIVER);
            assertThat(ReportedPieceState.of(subject, SENT_BACK)).isEqualTo(ReportedPieceState.GOING_BACK);
            assertThat(ReportedPieceState.of(subject, held("winery", ""))).isEqualTo(ReportedPieceState.WITH_SENDER);
            assertThat(ReportedPieceState.of(subject, RECEIVED.withStatus(ItemState.SOLD)))
                    .isEqualTo(ReportedPieceState.SOLD);
            assertThat(ReportedPieceState.of(subject, held("elsewhere", ""))).isEqualTo(ReportedPieceState.ELSEWHERE);
        }
    }

    /** Otherwise a report could stay on the home page for ever. */
    @Test
    void everyOpenStateHasAWayOn() {
        for (DamagedOrMissingGoodsReport.Subject subject :
                List.of(subject(Kind.MISSING, false), subject(Kind.MISSING, true), subject(Kind.DAMAGED, false))) {
            for (ItemState now : List.of(SENT, RECEIVED, SENT_BACK)) {
                ReportedPieceState state = ReportedPieceState.of(subject, now);
                boolean comingIn = now.equals(SENT) && (subject.held() || subject.kind() == Kind.DAMAGED);
                if (state.isOpen() && !comingIn) {
                    for (boolean asked : List.of(false, true)) {
                        Set<DeliveryDiscrepancyDecision> sender =
                                DeliveryDiscrepancyDecision.of(subject, state, true, asked);
                        assertThat(sender).as("%s %s", subject, state).contains(DeliveryDiscrepancyDecision.WRITE_OFF);
                    }
                }
            }
        }
    }

    @Test
    void whatTheSenderAskedForTheReceiverCanGive() {
        DamagedOrMissingGoodsReport.Subject missing = subject(Kind.MISSING, false);
        assertThat(DeliveryDiscrepancyDecision.of(missing, ReportedPieceState.ON_THE_WAY, false, false))
                .isEmpty();
        assertThat(DeliveryDiscrepancyDecision.of(missing, ReportedPieceState.ON_THE_WAY, false, true))
                .containsExactly(DeliveryDiscrepancyDecision.SEND_BACK);
        assertThat(DeliveryDiscrepancyDecision.of(
                        subject(Kind.DAMAGED, false), ReportedPieceState.AT_RECEIVER, false, false))
                .containsExactly(
                        DeliveryDiscrepancyDecision.SEND_BACK,
                        DeliveryDiscrepancyDecision.KEEP,
                        DeliveryDiscrepancyDecision.WRITE_OFF);
    }

    private static DamagedOrMissingGoodsReport.Subject subject(Kind kind, boolean held) {
        return new DamagedOrMissingGoodsReport.Subject(
                kind,
                new PartyId("winery"),
                new PartyId("shop"),
                new ItemNumberRange(new BatchRef("7F3KQ"), 57, 59),
                held);
    }

    private static ItemState held(String custodian, String addressee) {
        return ItemState.UNTOLD
                .withStatus(ItemState.RELEASED)
                .withCustody(new ItemState.Custody(new PartyId(custodian), new PartyId(addressee), "DE-HH"));
    }
}
