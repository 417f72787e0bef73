package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.exchange.epcis.step.EpcisStepPlan;
import com.jitrace.app.exchange.epcis.step.EpcisStepPlanner;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.exchange.epcis.work.EpcisTask;
import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.ReadMemoryBudget;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ReadModelCursorRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Takes the oldest capture through its stages: plan, record wave after wave, store. */
@ApplicationScoped
class CaptureProcessingTask implements EpcisTask {
    /** An issue that needs the brand's own key takes longer; the events then wait like any early ones. */
    private static final Duration ISSUE_WAIT_MAX = Duration.ofSeconds(20);

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final CaptureSenderImpersonation captureSenderImpersonation;
    private final EpcisStepPlanner epcisStepPlanner;
    private final EpcisStepWaveSubmitter epcisStepWaveSubmitter;
    private final CaptureFinisher captureFinisher;
    private final PartnerStorageQuota partnerStorageQuota;
    private final CaptureJobRepository captureJobRepository;
    private final EpcisAnchorRepository epcisAnchorRepository;
    private final PendingEpcisEventRepository pendingEpcisEventRepository;
    private final EpcisEventRepository epcisEventRepository;
    private final ReadModelCursorRepository readModelCursorRepository;
    private final EpcisCaptureRepository epcisCaptureRepository;

    @Inject
    CaptureProcessingTask(
            UnitOfWork unitOfWork,
            Databases databases,
            CaptureSenderImpersonation captureSenderImpersonation,
            EpcisStepPlanner epcisStepPlanner,
            EpcisStepWaveSubmitter epcisStepWaveSubmitter,
            CaptureFinisher captureFinisher,
            PartnerStorageQuota partnerStorageQuota,
            CaptureJobRepository captureJobRepository,
            EpcisAnchorRepository epcisAnchorRepository,
            PendingEpcisEventRepository pendingEpcisEventRepository,
            EpcisEventRepository epcisEventRepository,
            ReadModelCursorRepository readModelCursorRepository,
            EpcisCaptureRepository epcisCaptureRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.captureSenderImpersonation = captureSenderImpersonation;
        this.epcisStepPlanner = epcisStepPlanner;
        this.epcisStepWaveSubmitter = epcisStepWaveSubmitter;
        this.captureFinisher = captureFinisher;
        this.partnerStorageQuota = partnerStorageQuota;
        this.captureJobRepository = captureJobRepository;
        this.epcisAnchorRepository = epcisAnchorRepository;
        this.pendingEpcisEventRepository = pendingEpcisEventRepository;
        this.epcisEventRepository = epcisEventRepository;
        this.readModelCursorRepository = readModelCursorRepository;
        this.epcisCaptureRepository = epcisCaptureRepository;
    }

    @Override
    public Progress advance(OrganisationId organisation) {
        Optional<RunningEpcisCapture> oldest = databases.readOnly(organisation, captureJobRepository::oldestOpen);
        if (oldest.isEmpty()) {
            return Progress.IDLE;
        }
        RunningEpcisCapture capture = oldest.get();
        captureSenderImpersonation.actAs(organisation, capture.account);
        try {
            return work(capture);
        } catch (RunningEpcisCapture.Overtaken e) {
            return Progress.IDLE;
        } catch (RuntimeException e) {
            unitOfWork.inTransaction(() -> {
                epcisCaptureRepository.countFailure(capture.number);
                return true;
            });
            throw e;
        }
    }

    private Progress work(RunningEpcisCapture capture) {
        if (!capture.planned && !capture.givenUp) {
            if (unitOfWork.now() < capture.awaitedUntil && !epcisStepPlanner.areIssued(capture.awaitedBatches)) {
                return Progress.WAITS_FOR_CHAIN;
            }
            try (MemoryWorkSlots.Slot memory = awaitMemory(capture)) {
                plan(capture);
            }
            return Progress.ADVANCED;
        }
        Progress ofLastWave = epcisStepWaveSubmitter.settle(capture);
        if (ofLastWave != Progress.IDLE) {
            return ofLastWave;
        }
        boolean stopped = capture.givenUp
                || (capture.allOrNothing
                        && unitOfWork.inTransaction(() -> epcisCaptureRepository.hasErrors(capture.number)));
        if (stopped || !epcisStepWaveSubmitter.sendNext(capture)) {
            try (MemoryWorkSlots.Slot memory = awaitMemory(capture)) {
                finish(capture, stopped);
            }
        }
        return Progress.ADVANCED;
    }

    /** For a stage that loads all events of the capture. */
    private MemoryWorkSlots.Slot awaitMemory(RunningEpcisCapture capture) {
        long bytes = unitOfWork.inTransaction(() -> epcisCaptureRepository.pendingBytes(capture.number));
        return ReadMemoryBudget.await(bytes * EpcisCaptureService.HEAP_BYTES_PER_BYTE);
    }

    private void finish(RunningEpcisCapture capture, boolean stopped) {
        List<EpcisEventFault> ofPositions = stopped
                ? List.of()
                : epcisStepPlanner.addWaypoints(
                        unitOfWork.inTransaction(() -> epcisCaptureRepository.withPositions(capture.number)));
        capture.change(unitOfWork, () -> {
            epcisCaptureRepository.replaceNotes(capture.number, ofPositions, unitOfWork.now());
            store(capture, stopped);
        });
        partnerStorageQuota.update(unitOfWork.user().organisation());
    }

    private void plan(RunningEpcisCapture capture) {
        DuplicateEventFilter arrived = unitOfWork.inTransaction(() -> new DuplicateEventFilter(
                readModelCursorRepository.height(),
                pendingEpcisEventRepository,
                epcisEventRepository,
                epcisCaptureRepository.pending(capture.number),
                capture.number));
        EpcisStepPlan plan = epcisStepPlanner.plan(arrived.toRun, arrived.backlog, capture.allOrNothing);
        long now = unitOfWork.now();
        capture.change(unitOfWork, () -> {
            if (plan.adoptedBatches().isEmpty()) {
                epcisCaptureRepository.addSteps(capture.number, plan.steps());
                epcisCaptureRepository.dropEvents(capture.number, arrived.repeated);
                epcisCaptureRepository.markStoredBefore(capture.number, arrived.waiting);
                epcisCaptureRepository.refuse(capture.number, arrived.errors, now);
                epcisCaptureRepository.hold(capture.number, plan.holds(), now);
                epcisCaptureRepository.markPlanned(capture.number, arrived.duplicates(), arrived.height);
            } else {
                // counted like a failure, because a chain that refuses each issue would keep the capture adopting
                epcisCaptureRepository.awaitBatches(
                        capture.number, plan.adoptedBatches(), now + ISSUE_WAIT_MAX.toMillis());
            }
            if (!capture.allOrNothing || !epcisCaptureRepository.hasErrors(capture.number)) {
                epcisCaptureRepository.warn(capture.number, plan.warnings(), now);
            }
        });
    }

    private void store(RunningEpcisCapture capture, boolean stopped) {
        long now = unitOfWork.now();
        if (capture.givenUp) {
            epcisCaptureRepository.refuse(
                    capture.number,
                    List.of(
                            new EpcisEventFault(
                                    0,
                                    "epcis.broken",
                                    "Something broke on our side. Send the document again, and tell the operators if this happens twice.")),
                    now);
        }
        CaptureEventOutcomeClassifier result =
                new CaptureEventOutcomeClassifier(pendingEpcisEventRepository, capture, epcisCaptureRepository, now);
        if (stopped) {
            result.rollBack();
        }
        List<ValidatedEpcisEvent> fresh = result.write();
        if (capture.automatic) {
            epcisCaptureRepository.delete(capture.number);
        } else if (fresh.isEmpty()) {
            captureFinisher.end(capture.number, capture.account);
        } else {
            append(capture, fresh, now);
        }
    }

    private void append(RunningEpcisCapture capture, List<ValidatedEpcisEvent> all, long now) {
        long first = epcisEventRepository.append(
                all.stream()
                        .map(event -> new EpcisEventRepository.NewEvent(event, 0))
                        .toList(),
                now);
        EpcisEventCommitments commitments = new EpcisEventCommitments(unitOfWork.newId());
        epcisAnchorRepository.insert(first, capture, commitments, all);
    }
}
