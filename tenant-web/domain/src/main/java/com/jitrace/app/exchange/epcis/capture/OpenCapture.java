package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.hibernate.Session;

/** A capture that is being worked on, at the revision that this thread knows. */
final class OpenCapture {
    static final String IS_OPEN = "state IN ('NEW', 'PLANNED')";
    /** The chore tries a capture every 15 seconds; one that keeps failing must not hold up the later ones for ever. */
    private static final int FAILURES_MAX = 20;

    /** Another web node has done this part. */
    static final class Overtaken extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    final long number;
    final String id;
    final String account;
    final boolean allOrNothing;
    final boolean planned;
    final boolean givenUp;
    final boolean automatic;
    final long seenHeight;
    final List<String> awaitedBatches;
    final long awaitedUntil;
    private int revision;

    private OpenCapture(ResultSet row) throws SQLException {
        number = row.getLong(1);
        id = row.getString(2);
        account = row.getString(3);
        allOrNothing = row.getBoolean(4);
        planned = row.getBoolean(5);
        givenUp = row.getInt(6) >= FAILURES_MAX;
        revision = row.getInt(7);
        automatic = row.getBoolean(8);
        seenHeight = row.getLong(9);
        awaitedBatches = row.getString(10).lines().toList();
        awaitedUntil = row.getLong(11);
    }

    /** An organisation's captures are worked on in the order in which they came. */
    static Optional<OpenCapture> oldest(Session session) {
        return Sql.of(
                        "SELECT number, id, account_id, on_error = 'ROLLBACK', state = 'PLANNED', failures, revision, automatic, seen_height, awaited_batches, awaited_until FROM epcis_capture FORCE INDEX (epcis_capture_state) WHERE "
                                + IS_OPEN + " ORDER BY number LIMIT 1")
                .list(session, OpenCapture::new)
                .stream()
                .findFirst();
    }

    EpcisCaptureRepository rows(Session session) {
        return new EpcisCaptureRepository(session, number);
    }

    int revision() {
        return revision;
    }

    /** Takes the next revision for this transaction, or throws {@link Overtaken}. Call {@link #committed} after the commit. */
    EpcisCaptureRepository claim(Session session) {
        if (Sql.of("SELECT COALESCE(MAX(revision), -1) FROM epcis_capture WHERE number = ? FOR UPDATE", number)
                        .number(session)
                != revision) {
            throw new Overtaken();
        }
        rows(session).set("revision = ?", revision + 1);
        return rows(session);
    }

    void committed() {
        revision++;
    }

    /** One transaction of the work. */
    void change(UnitOfWork unitOfWork, Consumer<EpcisCaptureRepository> work) {
        unitOfWork.inOwnDatabase(session -> {
            work.accept(claim(session));
            return true;
        });
        committed();
    }
}
