package com.jitrace.app.restore;

import java.util.List;
import java.util.Optional;

/**
 * What the command {@code restore} left for the next start (docs/spec/formats.md). Times are milliseconds since 1970.
 *
 * @param suspends false with {@code --keep-keys}
 * @param compared whether a newer chain was read
 * @param adopted its blocks, if they were taken over
 * @param stopsKnownUntil up to when the access file has brought back stops and used SSCCs; 0 if it has not
 * @param repeated the recalls and revocations that only the access file has kept
 */
record PendingRestore(
        long restoredAt,
        long backupAt,
        boolean suspends,
        boolean compared,
        List<EntryLostInRestore> entries,
        Optional<Blocks> adopted,
        long stopsKnownUntil,
        List<EntryLostInRestore> repeated) {
    record Blocks(long after, long last) {}

    /** With {@code --keep-keys} and no newer entries, the operators say that nothing happened after the backup. */
    boolean losesEntries() {
        return adopted.isEmpty() && (compared ? !entries.isEmpty() : suspends);
    }

    /** Marks and other details are not on the chain, so they may be lost even if no entry is. */
    boolean mayLoseChanges() {
        return suspends || adopted.isPresent() || losesEntries();
    }
}
