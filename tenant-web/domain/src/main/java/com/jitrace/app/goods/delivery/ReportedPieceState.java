package com.jitrace.app.goods.delivery;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.Set;

/** Where pieces are that a receiver reported as missing or damaged; the REST API uses the names. */
public enum ReportedPieceState {
    /** Under way according to the record; the sender looks for them. */
    ON_THE_WAY,
    /** At the receiver according to the record: damaged pieces, or missing pieces of a received unit. */
    AT_RECEIVER,
    /** On the way back to the sender. */
    GOING_BACK,
    /** Missing pieces that came later. */
    TURNED_UP,
    /** Pieces reported as damaged that turned out to be good. */
    GOOD_AFTER_ALL,
    /** The sender has them. */
    WITH_SENDER,
    /** Their codes are cancelled, or they were destroyed. */
    WRITTEN_OFF,
    SOLD,
    /** They went on to another party. */
    ELSEWHERE;

    private static final Set<ReportedPieceState> OPEN = Set.of(ON_THE_WAY, AT_RECEIVER, GOING_BACK);

    public boolean isOpen() {
        return OPEN.contains(this);
    }

    /** The state that follows from the record, as far as the asking side may see it. */
    static ReportedPieceState of(DamagedOrMissingGoodsReport.Subject subject, ItemState now) {
        return switch (now.status()) {
            case ItemState.CANCELLED, ItemState.DESTROYED -> WRITTEN_OFF;
            case ItemState.SOLD -> SOLD;
            // a receiver sees no state of goods whose shipment was corrected
            case "" -> WITH_SENDER;
            case ItemState.RELEASED -> held(subject, now);
            default -> ELSEWHERE;
        };
    }

    private static ReportedPieceState held(DamagedOrMissingGoodsReport.Subject subject, ItemState now) {
        PartyId addressee = now.addressee();
        if (now.custodian().equals(subject.sender())) {
            return addressee.isEmpty() ? WITH_SENDER : addressee.equals(subject.receiver()) ? ON_THE_WAY : ELSEWHERE;
        } else if (!now.custodian().equals(subject.receiver())) {
            return ELSEWHERE;
        } else if (!addressee.isEmpty()) {
            return addressee.equals(subject.sender()) ? GOING_BACK : ELSEWHERE;
        }
        return subject.held() || subject.kind() == DamagedOrMissingGoodsReport.Kind.DAMAGED ? AT_RECEIVER : TURNED_UP;
    }
}
