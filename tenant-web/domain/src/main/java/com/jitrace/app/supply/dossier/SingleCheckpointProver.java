package com.jitrace.app.supply.dossier;

import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.EntryProof;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Proves several entries to the same published checkpoint, although the chain keeps publishing new ones. */
record SingleCheckpointProver(ChainGateway chain) {
    /** How often proofs are fetched again because a new checkpoint was published meanwhile. */
    static final int ROUNDS_MAX = 20;

    /** How long one round waits for a checkpoint that includes all entries. */
    private static final long WAIT_MILLIS = 250;

    /**
     * The proofs, all to one checkpoint. Empty when no checkpoint includes all entries within some seconds, or when new ones are published too fast.
     */
    Optional<List<EntryProof>> prove(SortedSet<Long> leaves) {
        SortedMap<Long, EntryProof> proofs = new TreeMap<>();
        for (int round = 0; round < ROUNDS_MAX; round++) {
            if (!fetch(leaves, proofs) && !waited()) {
                return Optional.empty();
            }
            boolean all = proofs.size() == leaves.size();
            if (all
                    && proofs.values().stream()
                                    .map(EntryProof::checkpoint)
                                    .distinct()
                                    .count()
                            == 1) {
                return Optional.of(List.copyOf(proofs.values()));
            }
        }
        return Optional.empty();
    }

    /** Fetches missing proofs and those to an older checkpoint; false if the published checkpoint does not include one of the entries yet. */
    private boolean fetch(SortedSet<Long> leaves, SortedMap<Long, EntryProof> proofs) {
        String newest = proofs.values().stream()
                .reduce((before, last) -> last)
                .map(EntryProof::checkpoint)
                .orElse("");
        for (long leaf : leaves) {
            EntryProof known = proofs.get(leaf);
            if (known == null || !known.checkpoint().equals(newest)) {
                Optional<EntryProof> fresh = chain.proof(leaf);
                if (fresh.isEmpty()) {
                    return false;
                }
                proofs.put(leaf, fresh.get());
                newest = fresh.get().checkpoint();
            }
        }
        return true;
    }

    /** Waits for a block; the chain publishes at most one checkpoint a second. */
    private boolean waited() {
        try {
            chain.awaitBlockAfter(chain.head().height(), WAIT_MILLIS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
