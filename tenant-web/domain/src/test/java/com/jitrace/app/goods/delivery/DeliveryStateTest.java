package com.jitrace.app.goods.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.delivery.DeliveryReport.Kind;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.Run;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeliveryStateTest {
    private static final ItemState SENT = held("winery", "shop");
    private static final ItemState RECEIVED = held("shop", "");
    private static final ItemState SENT_BACK = held("shop", "winery");

    @Test
    void missingPiecesAreLookedForUntilTheRecordSaysWhereTheyAre() {
        DeliveryReport.Subject missing = subject(Kind.MISSING, false);
        assertThat(DeliveryState.of(missing, SENT)).isEqualTo(DeliveryState.ON_THE_WAY);
        assertThat(DeliveryState.of(missing, RECEIVED)).isEqualTo(DeliveryState.TURNED_UP);
        assertThat(DeliveryState.of(missing, held("winery", ""))).isEqualTo(DeliveryState.WITH_SENDER);
        assertThat(DeliveryState.of(missing, ItemState.UNTOLD)).isEqualTo(DeliveryState.WITH_SENDER);
        assertThat(DeliveryState.of(missing, SENT.withStatus(ItemState.CANCELLED)))
                .isEqualTo(DeliveryState.WRITTEN_OFF);
    }

    @Test
    void damagedPiecesAndThoseOfAReceivedUnitAreAtTheReceiverUntilTheyGoBack() {
        for (DeliveryReport.Subject subject : List.of(subject(Kind.DAMAGED, false), subject(Kind.MISSING, true))) {
            assertThat(DeliveryState.of(subject, RECEIVED)).isEqualTo(DeliveryState.AT_RECEIVER);
            assertThat(DeliveryState.of(subject, SENT_BACK)).isEqualTo(DeliveryState.GOING_BACK);
            assertThat(DeliveryState.of(subject, held("winery", ""))).isEqualTo(DeliveryState.WITH_SENDER);
            assertThat(DeliveryState.of(subject, RECEIVED.withStatus(ItemState.SOLD)))
                    .isEqualTo(DeliveryState.SOLD);
            assertThat(DeliveryState.of(subject, held("elsewhere", ""))).isEqualTo(DeliveryState.ELSEWHERE);
        }
    }

    /** Otherwise a report could stay on the home page for ever. */
    @Test
    void everyOpenStateHasAWayOn() {
        for (DeliveryReport.Subject subject :
                List.of(subject(Kind.MISSING, false), subject(Kind.MISSING, true), subject(Kind.DAMAGED, false))) {
            for (ItemState now : List.of(SENT, RECEIVED, SENT_BACK)) {
                DeliveryState state = DeliveryState.of(subject, now);
                boolean comingIn = now.equals(SENT) && (subject.held() || subject.kind() == Kind.DAMAGED);
                if (state.isOpen() && !comingIn) {
                    for (boolean asked : List.of(false, true)) {
                        Set<DeliveryDecision> sender = DeliveryDecision.of(subject, state, true, asked);
                        assertThat(sender).as("%s %s", subject, state).contains(DeliveryDecision.WRITE_OFF);
                    }
                }
            }
        }
    }

    @Test
    void whatTheSenderAskedForTheReceiverCanGive() {
        DeliveryReport.Subject missing = subject(Kind.MISSING, false);
        assertThat(DeliveryDecision.of(missing, DeliveryState.ON_THE_WAY, false, false))
                .isEmpty();
        assertThat(DeliveryDecision.of(missing, DeliveryState.ON_THE_WAY, false, true))
                .containsExactly(DeliveryDecision.SEND_BACK);
        assertThat(DeliveryDecision.of(subject(Kind.DAMAGED, false), DeliveryState.AT_RECEIVER, false, false))
                .containsExactly(DeliveryDecision.SEND_BACK, DeliveryDecision.KEEP, DeliveryDecision.WRITE_OFF);
    }

    private static DeliveryReport.Subject subject(Kind kind, boolean held) {
        return new DeliveryReport.Subject(
                kind, "winery", "shop", new Pieces.Stretch("7F3KQ", new Run.Span(57, 59)), held);
    }

    private static ItemState held(String custodian, String addressee) {
        return ItemState.UNTOLD
                .withStatus(ItemState.RELEASED)
                .withCustody(new ItemState.Custody(custodian, addressee, "DE-HH"));
    }
}
