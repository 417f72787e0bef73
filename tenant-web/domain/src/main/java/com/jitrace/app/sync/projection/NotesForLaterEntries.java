package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.PartyId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What an entry of a block has found, for the later entry that completes the same step. Entries are named by their index in the log. */
final class NotesForLaterEntries {
    private final Map<Long, PartyId> formerHolders = new HashMap<>();
    private final Map<Long, Long> correctedTimes = new HashMap<>();

    void noteFormerHolder(long leaf, PartyId party) {
        formerHolders.put(leaf, party);
    }

    /** The party that had the goods before the step of this entry began. */
    Optional<PartyId> formerHolder(long leaf) {
        return Optional.ofNullable(formerHolders.get(leaf));
    }

    void noteCorrectedTime(long leaf, long at) {
        correctedTimes.put(leaf, at);
    }

    /** When the record happened that the step of this entry takes back. */
    Optional<Long> correctedTime(long leaf) {
        return Optional.ofNullable(correctedTimes.get(leaf));
    }
}
