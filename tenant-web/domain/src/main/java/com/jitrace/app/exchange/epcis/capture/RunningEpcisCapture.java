package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import java.util.List;
import java.util.function.Consumer;

/** A capture that is being worked on, at the revision that this thread knows. */
final class RunningEpcisCapture {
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

    RunningEpcisCapture(
            CaptureJobRepository captureJobRepository,
            EpcisCaptureRepository.Factory epcisCaptureRepositoryFactory,
            CaptureJobRepository.OpenRow row) {
        this.captureJobRepository = captureJobRepository;
        this.epcisCaptureRepositoryFactory = epcisCaptureRepositoryFactory;
        number = row.number();
        id = row.id();
        account = row.accountId();
        allOrNothing = row.onError() == EpcisCapture.OnError.ROLLBACK;
        planned = row.planned();
        givenUp = row.failures() >= FAILURES_MAX;
        revision = row.revision();
        automatic = row.automatic();
        seenHeight = row.seenHeight();
        awaitedBatches = row.awaitedBatches().lines().toList();
        awaitedUntil = row.awaitedUntil();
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
        rows().setRevision(revision + 1);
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
