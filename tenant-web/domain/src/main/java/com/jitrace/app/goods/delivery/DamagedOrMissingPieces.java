package com.jitrace.app.goods.delivery;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.IndexSpan;
import java.io.Serializable;
import java.util.Set;

/**
 * Pieces that came damaged or did not come, and where they are now.
 *
 * @param report id of the report; the pieces of one report can be in several places
 * @param kind MISSING or DAMAGED
 * @param byUs whether this organisation is the sender; otherwise it is the receiver
 * @param partner party id of the other side
 * @param first counted from 0
 * @param unit the unit that contains them according to the record, or ""
 * @param outermost the number on the label of the pallet or case around everything, else its id; or ""
 * @param askedBack whether the sender wants them back
 * @param recording whether this side's last decision is not certified yet
 * @param decisions what the signed-in user can decide now
 * @param reportedAt milliseconds since 1970, UTC
 */
public record DamagedOrMissingPieces(
        String report,
        String kind,
        boolean byUs,
        PartyId partner,
        BatchRef ref,
        int first,
        int last,
        String unit,
        String outermost,
        ReportedPieceState state,
        boolean askedBack,
        boolean recording,
        Set<DeliveryDiscrepancyDecision> decisions,
        long reportedAt)
        implements Serializable {
    public DamagedOrMissingPieces {
        decisions = java.util.Collections.unmodifiableSet(new java.util.TreeSet<>(decisions));
    }

    public int count() {
        return new IndexSpan(first, last).count();
    }
}
