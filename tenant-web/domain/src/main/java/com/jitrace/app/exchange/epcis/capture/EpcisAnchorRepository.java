package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code epcis_anchor} in the open database. */
@Dependent
class EpcisAnchorRepository {
    record Anchor(long firstEvent, EpcisEventCommitments commitments, List<Hash> leaves, String batch) {}

    /** @param submission 0 while it has none */
    record DueAnchor(long firstEvent, String capture, String account, long submission, boolean onItsWay) {}

    private final Session session;

    @Inject
    EpcisAnchorRepository(Session session) {
        this.session = session;
    }

    /** Empty when the anchor has another submission by now. */
    Optional<String> lockLeaves(long firstEvent, long submission) {
        return Sql.of(
                        "SELECT leaves FROM epcis_anchor WHERE first_event = ? AND outbox_id = ? FOR UPDATE",
                        firstEvent,
                        submission)
                .first(session, row -> row.getString("leaves"));
    }

    Anchor anchorOf(long eventId) {
        return Sql.of(
                        "SELECT first_event, seed, leaves, batch_id FROM epcis_anchor WHERE first_event <= ? ORDER BY first_event DESC LIMIT 1",
                        eventId)
                .list(
                        session,
                        row -> new Anchor(
                                row.getLong("first_event"),
                                new EpcisEventCommitments(row.getString("seed")),
                                Hash.split(row.getString("leaves")),
                                row.getString("batch_id")))
                .getFirst();
    }

    void insert(
            long first, RunningEpcisCapture capture, EpcisEventCommitments commitments, List<ValidatedEpcisEvent> all) {
        Sql.of(
                        "INSERT INTO epcis_anchor (first_event, capture, account_id, seed, leaves) VALUES (?)",
                        List.of(
                                first,
                                capture.id,
                                capture.account,
                                commitments.seed(),
                                Hash.joined(commitments.leaves(all))))
                .execute(session);
    }

    /** @param withRetries whether postponed anchors count */
    long nextDueAt(boolean withRetries) {
        return Sql.of(
                        "SELECT COALESCE(MIN(a.retry_at), ?) FROM epcis_anchor a WHERE ?",
                        ScheduledTask.NEVER,
                        isOpen(withRetries))
                .number(session);
    }

    /** Those that are not certified yet, oldest first. */
    List<DueAnchor> due(boolean withRetries, long now, int rowsMax) {
        return Sql.of("""
                SELECT a.first_event, a.capture, a.account_id AS account, a.outbox_id AS submission,
                  COALESCE(o.state NOT IN ('FINAL', 'REFUSED'), FALSE) AS on_its_way
                FROM epcis_anchor a LEFT JOIN outbox o ON o.id = a.outbox_id
                WHERE ? AND a.retry_at <= ? ORDER BY a.first_event LIMIT ?""", isOpen(withRetries), now, rowsMax).list(session, DueAnchor.class);
    }

    private static Sql isOpen(boolean withRetries) {
        return Sql.of("a.batch_id = ''").andIf(!withRetries, "a.retry_at = 0");
    }

    void markSent(long firstEvent, long submission) {
        Sql.of("UPDATE epcis_anchor SET outbox_id = ? WHERE first_event = ?", submission, firstEvent)
                .execute(session);
    }

    void markCertified(long firstEvent, String batchId) {
        Sql.of("UPDATE epcis_anchor SET batch_id = ? WHERE first_event = ?", batchId, firstEvent)
                .execute(session);
    }

    void postpone(long firstEvent, long retryAt) {
        Sql.of("UPDATE epcis_anchor SET outbox_id = 0, retry_at = ? WHERE first_event = ?", retryAt, firstEvent)
                .execute(session);
    }
}
