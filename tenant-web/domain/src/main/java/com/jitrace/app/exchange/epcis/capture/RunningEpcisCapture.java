package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import java.util.List;

/** A capture that is being worked on, at the revision that this thread knows. */
final class RunningEpcisCapture {
    /** The scheduled task tries a capture every 15 seconds; one that keeps failing must not hold up the later ones for ever. */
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
    final List<BatchRef> awaitedBatches;
    final long awaitedUntil;
    private final CaptureJobRepository captureJobRepository;
    private final EpcisCaptureRepository epcisCaptureRepository;
    private int revision;

    RunningEpcisCapture(
            CaptureJobRepository captureJobRepository,
            EpcisCaptureRepository epcisCaptureRepository,
            CaptureJobRepository.OpenRow row) {
        this.captureJobRepository = captureJobRepository;
        this.epcisCaptureRepository = epcisCaptureRepository;
        number = row.number();
        id = row.id();
        account = row.accountId();
        allOrNothing = row.onError() == EpcisCapture.OnError.ROLLBACK;
        planned = row.planned();
        givenUp = row.failures() >= FAILURES_MAX;
        revision = row.revision();
        automatic = row.automatic();
        seenHeight = row.seenHeight();
        awaitedBatches = row.awaitedBatches().lines().map(BatchRef::new).toList();
        awaitedUntil = row.awaitedUntil();
    }

    int revision() {
        return revision;
    }

    /** Takes the next revision for this transaction, or throws {@link Overtaken}. Call {@link #committed} after the commit. */
    void claim() {
        if (captureJobRepository.lockRevision(number) != revision) {
            throw new Overtaken();
        }
        epcisCaptureRepository.setRevision(number, revision + 1);
    }

    void committed() {
        revision++;
    }

    /** Runs the work in one transaction, which takes the next revision. */
    void change(UnitOfWork unitOfWork, Runnable work) {
        unitOfWork.inTransaction(() -> {
            claim();
            work.run();
            return true;
        });
        committed();
    }
}
