package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.decision.GateDecision;
import com.jitrace.app.supply.decision.GateScannedGoods;
import java.util.Optional;

/**
 * A decision with all its stored data.
 *
 * @param id 32 random hex digits, which make the document's hash impossible to guess
 * @param place number of the decision at its gate, from 1
 * @param arrival the part or unit; empty when this organisation does not know it
 * @param words a user's remark, up to 300 characters, or ""
 * @param overrules the decision that a second person overruled with this one
 */
record GateDecisionRecord(
        String id,
        String gateId,
        long place,
        Scan scan,
        Optional<? extends GateScannedGoods> arrival,
        GateDecision decision,
        String words,
        Optional<String> overrules,
        long decidedAt,
        SignedInUser by) {
    /** Most characters in a remark. */
    static final int WORDS_CHARACTERS_MAX = 300;

    /**
     * The scan.
     *
     * @param clientId the device's own id for it, 1 to 36 visible ASCII characters
     * @param measured JSON, or ""
     * @param at when it was scanned, milliseconds since 1970, UTC
     */
    record Scan(String clientId, String seen, String measured, long at) {}
}
