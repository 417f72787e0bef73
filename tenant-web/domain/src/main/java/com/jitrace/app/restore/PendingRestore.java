package com.jitrace.app.restore;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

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
    static Optional<PendingRestore> read(Session control) {
        List<Long> restores = numbers(control, "restored");
        if (restores.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new PendingRestore(
                Collections.max(restores),
                Collections.min(numbers(control, "backup")),
                !values(control, "suspend").isEmpty(),
                !values(control, "compared").isEmpty(),
                values(control, "entry").stream().map(LostEntry::parse).toList(),
                numbers(control, "adopted").stream()
                        .max(Long::compare)
                        .map(last -> new Blocks(Collections.min(numbers(control, "after")), last))));
    }

    /** False when another web node has finished it; otherwise none can until the transaction ends. */
    static boolean lock(Session control) {
        return !Sql.of("SELECT id FROM pending_restore ORDER BY id LIMIT 1 FOR UPDATE")
                .texts(control)
                .isEmpty();
    }

    void remove(Session control) {
        Sql.of("DELETE FROM pending_restore").execute(control);
        Sql.of("REPLACE INTO last_restore (id, restored_at) VALUES (1, ?)", restoredAt)
                .execute(control);
    }

    private static List<Long> numbers(Session control, String kind) {
        return values(control, kind).stream().map(Long::valueOf).toList();
    }

    private static List<String> values(Session control, String kind) {
        return Sql.of("SELECT content FROM pending_restore WHERE kind = ? ORDER BY id", kind)
                .texts(control);
    }
}
