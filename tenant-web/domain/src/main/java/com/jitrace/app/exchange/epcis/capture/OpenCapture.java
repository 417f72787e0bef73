package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;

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
    private final CaptureJobRepository captureJobRepository;
    private final EpcisCaptureRepository.Factory epcisCaptureRepositoryFactory;
    private int revision;

    OpenCapture(
            CaptureJobRepository captureJobRepository,
            EpcisCaptureRepository.Factory epcisCaptureRepositoryFactory,
            ResultSet row)
            throws SQLException {
        this.captureJobRepository = captureJobRepository;
        this.epcisCaptureRepositoryFactory = epcisCaptureRepositoryFactory;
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

    EpcisCaptureRepository rows() {
        return epcisCaptureRepositoryFactory.create(number);
    }

    int revision() {
        return revision;
    }

    /** Takes the next revision for this transaction, or throws {@link Overtaken}. Call {@link #committed} after the commit. */
    EpcisCaptureRepository claim() {
        if (captureJobRepository.lockRevision(number) != revision) {
            throw new Overtaken();
        }
        rows().set("revision = ?", revision + 1);
        return rows();
    }

    void committed() {
        revision++;
    }

    /** One transaction of the work. */
    void change(UnitOfWork unitOfWork, Consumer<EpcisCaptureRepository> work) {
        unitOfWork.inTransaction(() -> {
            work.accept(claim());
            return true;
        });
        committed();
    }
}
