package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.EntryFeedQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The queue of captures in the open database, and the submissions that they wait for. */
@Dependent
class CaptureJobRepository {
    private static final Sql IS_OPEN = Sql.of("state IN ('NEW', 'PLANNED')");

    /** @param awaitedBatches one on each line */
    record OpenRow(
            long number,
            String id,
            String accountId,
            EpcisCapture.OnError onError,
            boolean planned,
            int failures,
            int revision,
            boolean automatic,
            long seenHeight,
            String awaitedBatches,
            long awaitedUntil) {}

    /** @param decided whether it is refused, or final and in the read model */
    record Sent(long submission, int sending, boolean decided, String refusal) {}

    private final Session session;
    private final EpcisCaptureRepository epcisCaptureRepository;

    @Inject
    CaptureJobRepository(Session session, EpcisCaptureRepository epcisCaptureRepository) {
        this.session = session;
        this.epcisCaptureRepository = epcisCaptureRepository;
    }

    /** An organisation's captures are worked on in the order in which they came. */
    Optional<RunningEpcisCapture> oldestOpen() {
        return Sql.of(
                        "SELECT number, id, account_id, on_error, state = 'PLANNED' AS planned, failures, revision, automatic, seen_height, awaited_batches, awaited_until"
                                + " FROM epcis_capture FORCE INDEX (epcis_capture_state) WHERE ? ORDER BY number LIMIT 1",
                        IS_OPEN)
                .first(session, OpenRow.class)
                .map(row -> new RunningEpcisCapture(this, epcisCaptureRepository, row));
    }

    long insert(String id, String accountId, EpcisCapture.OnError onError, long now) {
        return Sql.of(
                        "INSERT INTO epcis_capture (id, account_id, on_error, state, created_at) VALUES (?, ?, ?, 'NEW', ?)",
                        id,
                        accountId,
                        onError.name(),
                        now)
                .insertedId(session);
    }

    long countOpen() {
        return Sql.of("SELECT COUNT(*) FROM epcis_capture WHERE ?", IS_OPEN).number(session);
    }

    List<EpcisCapture> listBefore(String before, int rowsMax, int errorsMax) {
        return Sql.of(
                        "SELECT number FROM epcis_capture WHERE NOT automatic AND number < ? ORDER BY number DESC LIMIT ?",
                        before.isEmpty()
                                ? Long.MAX_VALUE
                                : epcisCaptureRepository.numberOf(before).orElse(0L),
                        rowsMax)
                .list(session, row -> epcisCaptureRepository.read(row.getLong("number"), errorsMax));
    }

    /** Returns the number of the capture if it has ended with open events. */
    Optional<Long> lockIfOpen(String capture) {
        return Sql.of(
                        "SELECT number FROM epcis_capture c WHERE id = ? AND state = 'ENDED' AND EXISTS (SELECT 1 FROM epcis_open o WHERE o.capture = c.number AND NOT o.is_copy) FOR UPDATE",
                        Sql.ascii(capture))
                .first(session, row -> row.getLong("number"));
    }

    long lockRevision(long number) {
        return Sql.of("SELECT COALESCE(MAX(revision), -1) FROM epcis_capture WHERE number = ? FOR UPDATE", number)
                .number(session);
    }

    long insertAutomatic(String id, String account, long now) {
        return Sql.of(
                        "INSERT INTO epcis_capture (id, account_id, on_error, state, created_at, automatic) VALUES (?, ?, 'PROCEED', 'NEW', ?, TRUE)",
                        id,
                        account,
                        now)
                .insertedId(session);
    }

    void insertSubmissions(List<Long> submissions, RunningEpcisCapture capture) {
        Sql.insert(
                session,
                "INSERT INTO epcis_submission (outbox_id, capture, sending)",
                submissions.stream()
                        .map(id -> List.of(id, capture.number, capture.revision()))
                        .toList(),
                "");
    }

    List<Sent> submissionsOf(RunningEpcisCapture capture) {
        return Sql.of(
                        "SELECT o.id, s.sending, o.state = 'REFUSED' OR o.state = 'FINAL' AND o.height <= (?) AS decided, IF(o.state = 'REFUSED', CONCAT_WS(', ', o.reason, o.detail), '') AS refusal FROM epcis_submission s JOIN outbox o ON o.id = s.outbox_id WHERE s.capture = ?",
                        EntryFeedQueries.height(),
                        capture.number)
                .list(
                        session,
                        row -> new Sent(
                                row.getLong("id"),
                                row.getInt("sending"),
                                row.getBoolean("decided"),
                                row.getString("refusal")));
    }
}
