package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.work.EpcisTaskSchedule;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;

/** Tells the background work when captures, their retries and their anchors are due. */
@Dependent
class CaptureSchedule implements EpcisTaskSchedule {
    private final SigningPartyFinder signingPartyFinder;
    private final CaptureJobRepository captureJobRepository;
    private final PendingEpcisEventRepository pendingEpcisEventRepository;
    private final EpcisAnchorRepository epcisAnchorRepository;

    @Inject
    CaptureSchedule(
            SigningPartyFinder signingPartyFinder,
            CaptureJobRepository captureJobRepository,
            PendingEpcisEventRepository pendingEpcisEventRepository,
            EpcisAnchorRepository epcisAnchorRepository) {
        this.signingPartyFinder = signingPartyFinder;
        this.captureJobRepository = captureJobRepository;
        this.pendingEpcisEventRepository = pendingEpcisEventRepository;
        this.epcisAnchorRepository = epcisAnchorRepository;
    }

    /** An open capture is due at once. */
    @Override
    public long nextDueAt() {
        return captureJobRepository.countOpen() > 0
                ? 0
                : Math.min(
                        pendingEpcisEventRepository.nextRetryAt(),
                        epcisAnchorRepository.nextDueAt(signingPartyFinder.areAllowed()));
    }
}
