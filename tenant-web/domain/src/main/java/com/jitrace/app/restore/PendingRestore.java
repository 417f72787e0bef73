package com.jitrace.app.restore;

import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * What the command {@code restore} left for the next start (docs/spec/formats.md). Times are milliseconds since 1970.
 *
 * @param suspends false with {@code --keep-keys}
 * @param compared whether a newer chain was read
 * @param adopted its blocks, if they were taken over
 */
record PendingRestore(
        long restoredAt,
        long backupAt,
        boolean suspends,
        boolean compared,
        List<LostEntry> entries,
        Optional<Blocks> adopted) {
    record Blocks(long after, long last) {}

    /** With {@code --keep-keys} and no newer entries, the operators say that nothing happened after the backup. */
    boolean losesEntries() {
        return adopted.isEmpty() && (compared ? !entries.isEmpty() : suspends);
    }

    /** Marks and other details are not on the chain, so they may be lost even if no entry is. */
    boolean mayLoseChanges() {
        return suspends || adopted.isPresent() || losesEntries();
    }

    /** Several restores without a start between them count as one, from the oldest backup. */
    static Optional<PendingRestore> read(RestoreRepository restoreRepository) {
        List<Long> restores = restoreRepository.numbers("restored");
        if (restores.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new PendingRestore(
                Collections.max(restores),
                Collections.min(restoreRepository.numbers("backup")),
                !restoreRepository.values("suspend").isEmpty(),
                !restoreRepository.values("compared").isEmpty(),
                restoreRepository.values("entry").stream().map(LostEntry::parse).toList(),
                restoreRepository.numbers("adopted").stream()
                        .max(Long::compare)
                        .map(last -> new Blocks(Collections.min(restoreRepository.numbers("after")), last))));
    }
}
