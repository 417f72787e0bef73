package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.DisputeStatement;
import com.jitrace.chain.entry.RefusalReason;

/**
 * A brand disputes a registration in public, and may void it 14 days later unless a sale backs it. Unlike a recovery, a dispute outlives its
 * holder's statements and transfers; otherwise a thief could put it off for ever.
 */
final class DisputeRules {
    static final String DISPUTED = "disputed";

    private DisputeRules() {}

    static LedgerItem decided(EntryContext at, DisputeStatement step, LedgerItem item) {
        String batch = step.item().batch();
        at.onlyBrand(at.known("batch." + batch).text("brand"), "batch " + batch);
        OwnershipRules.owned(item);
        boolean disputed = item.fields().texts("f").contains(DISPUTED);
        unless(
                disputed != (step.kind() == DisputeStatement.Kind.DISPUTE),
                RefusalReason.STATE,
                () -> disputed ? "the registration is disputed already" : "the registration is not disputed");
        String key = "dispute." + step.item();
        return switch (step.kind()) {
            case DISPUTE -> {
                at.state().put(key, CanonicalJson.EMPTY.with("from", at.time() + ChainLimits.VOID_DELAY_MILLIS));
                yield item.flagged(DISPUTED, true);
            }
            case UPHOLD -> item.flagged(DISPUTED, false);
            case VOID -> voided(at, at.known(key).whole("from"), item);
        };
    }

    private static LedgerItem voided(EntryContext at, long from, LedgerItem item) {
        unless(!item.hasSale(), RefusalReason.STATE, () -> "a sale backs the registration");
        unless(at.time() >= from, RefusalReason.STATE, () -> "the holder may answer until 14 days after the notice");
        return OwnershipRules.unregistered(item).returnedTo(item.custodian().orElseThrow());
    }
}
