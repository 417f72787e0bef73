package com.jitrace.chain.ledger;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import java.util.ArrayList;
import java.util.List;

/** The values that one entry replaced; needed to undo the entry while it is the last one about its goods. Not thread-safe. */
final class EntryUndoValues {
    /** An entry that found more distinct values cannot be undone; this keeps the stored records small. */
    static final int PASTS_MAX = 8;

    private final Hash leaf;
    private final List<CanonicalJson> pasts = new ArrayList<>(1);
    private boolean tooMany;

    EntryUndoValues(Hash leaf) {
        this.leaf = leaf;
    }

    Hash leaf() {
        return leaf;
    }

    /** Adds the value of an item or unit before the entry. */
    void found(CanonicalJson past) {
        if (!tooMany && !pasts.contains(past)) {
            tooMany = pasts.size() == PASTS_MAX;
            pasts.add(past);
        }
    }

    List<CanonicalJson> pasts() {
        return tooMany ? List.of() : pasts;
    }

    boolean isEmpty() {
        return pasts.isEmpty();
    }
}
