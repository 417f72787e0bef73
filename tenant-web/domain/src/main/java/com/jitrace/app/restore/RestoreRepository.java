package com.jitrace.app.restore;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.AuthorisationQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The pending restore in the control database, and each organisation's reviews and lost records. */
@Dependent
class RestoreRepository {

    private final Session session;

    @Inject
    RestoreRepository(Session session) {
        this.session = session;
    }

    /** A revocation counts as repeated once its authorisation is revoked, whoever did it. */
    List<RecordLostInRestore> lostSince(long restoredAt, int rowsMax) {
        return Sql.of("""
    SELECT l.type, l.entries, l.subject, l.recorded_at,
      CASE WHEN l.kept THEN 'KEPT' WHEN o.state = 'FINAL' OR a.revoked_at > 0 THEN 'REPEATED' WHEN o.state = 'REFUSED' THEN 'REFUSED'
        WHEN o.id IS NULL THEN 'MISSING' ELSE 'PENDING' END AS progress
    FROM lost_record l LEFT JOIN outbox o ON o.id = l.outbox_id LEFT JOIN (?) a ON a.id = l.authorisation
    WHERE l.restored_at >= ? ORDER BY o.state = 'REFUSED' DESC, l.kept, l.id LIMIT ?""", AuthorisationQueries.revocationTimes(), restoredAt, rowsMax)
                .list(
                        session,
                        row -> new RecordLostInRestore(
                                row.getString("type"),
                                row.getLong("entries"),
                                row.getString("subject"),
                                row.getLong("recorded_at"),
                                RecordLostInRestore.State.valueOf(row.getString("progress"))));
    }

    /** False when another web node has finished it; otherwise none can until the transaction ends. */
    boolean lockPending() {
        return !Sql.of("SELECT id FROM pending_restore ORDER BY id LIMIT 1 FOR UPDATE")
                .texts(session)
                .isEmpty();
    }

    void finishPending(PendingRestore restore) {
        Sql.of("DELETE FROM pending_restore").execute(session);
        Sql.of("REPLACE INTO last_restore (id, restored_at) VALUES (1, ?)", restore.restoredAt())
                .execute(session);
    }

    /** Several restores without a start between them count as one, from the oldest backup. */
    Optional<PendingRestore> findPending() {
        List<Long> restores = numbers("restored");
        if (restores.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new PendingRestore(
                Collections.max(restores),
                Collections.min(numbers("backup")),
                !values("suspend").isEmpty(),
                !values("compared").isEmpty(),
                values("entry").stream().map(EntryLostInRestore::parse).toList(),
                numbers("adopted").stream()
                        .max(Long::compare)
                        .map(last -> new PendingRestore.Blocks(Collections.min(numbers("after")), last)),
                numbers("known").stream().max(Long::compare).orElse(0L),
                AccessFileEntryParser.parse(values("repeat"))));
    }

    private List<Long> numbers(String kind) {
        return values(kind).stream().map(Long::valueOf).toList();
    }

    private List<String> values(String kind) {
        return Sql.of("SELECT content FROM pending_restore WHERE kind = ? ORDER BY id", kind)
                .texts(session);
    }

    List<RestoreNoticeService.Restore> currentRestores() {
        return Sql.of(
                        "SELECT restored_at, backup_at, compared, reviewed_at, adopted, stops_known_until FROM restore_review WHERE reviewed_at = 0 OR restored_at = (SELECT MAX(restored_at) FROM restore_review) ORDER BY restored_at DESC")
                .list(
                        session,
                        row -> new RestoreNoticeService.Restore(
                                row.getLong("restored_at"),
                                row.getLong("backup_at"),
                                row.getBoolean("compared"),
                                row.getBoolean("adopted"),
                                row.getLong("reviewed_at") > 0,
                                row.getLong("stops_known_until")));
    }

    boolean wasRestoredSince(long since) {
        return Sql.of("SELECT COUNT(*) FROM last_restore WHERE restored_at > ?", since)
                        .number(session)
                > 0;
    }

    boolean lockReview(long restoredAt) {
        return Sql.of("SELECT COUNT(*) FROM restore_review WHERE restored_at = ? FOR UPDATE", restoredAt)
                        .number(session)
                > 0;
    }

    void insertReview(PendingRestore restore) {
        Sql.of(
                        "INSERT INTO restore_review (restored_at, backup_at, compared, adopted, stops_known_until) VALUES (?, ?, ?, ?, ?)",
                        restore.restoredAt(),
                        restore.backupAt(),
                        restore.compared(),
                        restore.adopted().isPresent(),
                        restore.stopsKnownUntil())
                .execute(session);
    }

    boolean lockOpenReviews() {
        return Sql.of("SELECT COUNT(*) FROM restore_review WHERE reviewed_at = 0 FOR UPDATE")
                        .number(session)
                > 0;
    }

    void closeReviews(long now) {
        Sql.of("UPDATE restore_review SET reviewed_at = ? WHERE reviewed_at = 0", now)
                .execute(session);
    }

    List<Long> openReviews() {
        return Sql.of("SELECT restored_at FROM restore_review WHERE reviewed_at = 0")
                .list(session, row -> row.getLong("restored_at"));
    }

    void insertLostRecords(List<List<Object>> rows) {
        Sql.insert(
                session,
                "INSERT INTO lost_record (restored_at, recorded_at, type, entries, subject, authorisation, outbox_id, kept)",
                rows,
                "");
    }
}
