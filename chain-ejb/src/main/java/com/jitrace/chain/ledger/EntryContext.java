package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.RuleViolationException.unless;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.merkle.Hash;
import java.util.List;
import java.util.Optional;

/**
 * What the rules know about one entry: its author, its block, and the state that it changes.
 *
 * @param chain id of the chain, which owners and operators include in what they sign
 */
record EntryContext(StateOverlay state, String chain, String author, ExecutionTime moment, EntryUndoValues footprint) {
    static final String RECALLED = "recalled";

    /** Time of the block, milliseconds UTC. */
    long time() {
        return moment.time();
    }

    /** Hash of the entry's leaf; histories are chained over it. */
    Hash leaf() {
        return footprint.leaf();
    }

    /** The value of a key; refuses with UNKNOWN if there is none. */
    CanonicalJson known(String key) {
        return state.value(key).orElseThrow(() -> RuleViolationException.rule(RefusalReason.UNKNOWN, key));
    }

    void fresh(String key) {
        unless(state.value(key).isEmpty(), RefusalReason.EXISTS, () -> key);
    }

    /** Refuses unless the author is this brand. */
    void onlyBrand(String brand, String what) {
        unless(author.equals(brand), RefusalReason.NOT_AUTHORISED, () -> what + " is not the author's");
    }

    void inWindow(Optional<Long> at) {
        at.ifPresent(t -> unless(
                t >= time() - ChainLimits.EVENT_AGE_MILLIS_MAX && t <= time() + ChainLimits.EVENT_AHEAD_MILLIS_MAX,
                RefusalReason.FIELD,
                () -> "at lies more than 72 h before or 5 min after the block"));
    }

    boolean flagged(String key) {
        return known(key).texts("f").contains(RECALLED);
    }

    /** Sets or clears the recall flag of a product, lot or batch. */
    void flag(String key, boolean recalled) {
        state.put(key, known(key).with("f", recalled ? List.of(RECALLED) : List.of()));
    }
}
