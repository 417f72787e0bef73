package com.jitrace.app.goods.delivery;

import com.jitrace.chain.entry.AuthorisableAct;
import java.util.EnumSet;
import java.util.Set;

/** What the sender or the receiver can decide about pieces reported as missing or damaged; the REST API uses the names. */
public enum DeliveryDiscrepancyDecision {
    /** The sender has them: it corrects the shipment, or receives what was sent back. */
    TAKE_BACK,
    /** The sender asks for them. */
    ASK_BACK,
    /** The receiver sends them back. */
    SEND_BACK,
    /** The receiver keeps them, and they are good. */
    KEEP,
    /** They are lost or beyond repair. This is final: everyone who scans one of them is warned. */
    WRITE_OFF;

    /** The entry for pieces that are written off: missing pieces are cancelled, since their codes may appear anywhere; damaged ones are destroyed. */
    static AuthorisableAct writeOffAct(DamagedOrMissingGoodsReport.Subject subject) {
        return subject.kind() == DamagedOrMissingGoodsReport.Kind.MISSING
                ? AuthorisableAct.CANCEL
                : AuthorisableAct.DESTROY;
    }

    /** The possible decisions of one side about pieces in this state. */
    static Set<DeliveryDiscrepancyDecision> of(
            DamagedOrMissingGoodsReport.Subject subject,
            ReportedPieceState state,
            boolean bySender,
            boolean askedBack) {
        boolean missing = subject.kind() == DamagedOrMissingGoodsReport.Kind.MISSING;
        Set<DeliveryDiscrepancyDecision> open = EnumSet.noneOf(DeliveryDiscrepancyDecision.class);
        if (state == ReportedPieceState.ON_THE_WAY && missing && !subject.held()) {
            if (bySender) {
                open.add(WRITE_OFF);
            }
            if (bySender && !askedBack) {
                open.add(TAKE_BACK);
            } else if (!bySender && askedBack) {
                open.add(SEND_BACK);
            }
        } else if (state == ReportedPieceState.AT_RECEIVER) {
            open.addAll(bySender ? EnumSet.of(ASK_BACK, WRITE_OFF) : EnumSet.of(SEND_BACK, KEEP, WRITE_OFF));
            if (askedBack) {
                open.remove(ASK_BACK);
            }
        } else if (state == ReportedPieceState.GOING_BACK && bySender) {
            open.addAll(EnumSet.of(TAKE_BACK, WRITE_OFF));
        }
        return open;
    }
}
