package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.EventFault;
import com.jitrace.app.exchange.epcis.format.KeptEvent;
import com.jitrace.app.exchange.epcis.step.PlanningSteps;
import com.jitrace.app.exchange.epcis.step.StepPlan;
import com.jitrace.app.exchange.epcis.store.EpcisEventRepository;
import com.jitrace.app.exchange.epcis.work.EpcisTask;
import com.jitrace.app.limit.ReadingMemory;
import com.jitrace.app.limit.Slots;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.CursorRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Takes the oldest capture through its stages: plan, record wave after wave, store. */
@ApplicationScoped
class RunningCaptures implements EpcisTask {
    /** An issue that needs the brand's own key takes longer; the events then wait like any early ones. */
    private static final Duration ISSUE_WAIT_MAX = Duration.ofSeconds(20);

    private final UnitOfWork unitOfWork;
    private final CaptureSenders senders;
    private final PlanningSteps planning;
    private final SendingWaves waves;
    private final CaptureEndings endings;
    private final PartnerStorage storage;
    private final CaptureJobRepository captureJobRepository;
    private final EpcisAnchorRepository epcisAnchorRepository;
    private final OpenEventRepository openEventRepository;
    private final EpcisEventRepository epcisEventRepository;
    private final CursorRepository cursorRepository;

    @Inject
    RunningCaptures(
            UnitOfWork unitOfWork,
            CaptureSenders senders,
            PlanningSteps planning,
            SendingWaves waves,
            CaptureEndings endings,
            PartnerStorage storage,
            CaptureJobRepository captureJobRepository,
            EpcisAnchorRepository epcisAnchorRepository,
            OpenEventRepository openEventRepository,
            EpcisEventRepository epcisEventRepository,
            CursorRepository cursorRepository) {
        this.unitOfWork = unitOfWork;
        this.senders = senders;
        this.planning = planning;
        this.waves = waves;
        this.endings = endings;
        this.storage = storage;
        this.captureJobRepository = captureJobRepository;
        this.epcisAnchorRepository = epcisAnchorRepository;
        this.openEventRepository = openEventRepository;
        this.epcisEventRepository = epcisEventRepository;
        this.cursorRepository = cursorRepository;
    }

    @Override
    public Progress advance(OrganisationId organisation) {
        Optional<OpenCapture> oldest = unitOfWork.readDatabaseOf(organisation, captureJobRepository::oldestOpen);
        if (oldest.isEmpty()) {
            return Progress.IDLE;
        }
        OpenCapture capture = oldest.get();
        senders.actAs(organisation, capture.account);
        try {
            return work(capture);
        } catch (OpenCapture.Overtaken e) {
            return Progress.IDLE;
        } catch (RuntimeException e) {
            unitOfWork.inTransaction(() -> {
                capture.rows().countFailure();
                return true;
            });
            throw e;
        }
    }

    private Progress work(OpenCapture capture) {
        if (!capture.planned && !capture.givenUp) {
            if (unitOfWork.now() < capture.awaitedUntil && !planning.areIssued(capture.awaitedBatches)) {
                return Progress.WAITS_FOR_CHAIN;
            }
            try (Slots.Slot memory = awaitMemory(capture)) {
                plan(capture);
            }
            return Progress.ADVANCED;
        }
        Progress ofLastWave = waves.settle(capture);
        if (ofLastWave != Progress.IDLE) {
            return ofLastWave;
        }
        boolean stopped = capture.givenUp
                || (capture.allOrNothing
                        && unitOfWork.inTransaction(() -> capture.rows().hasErrors()));
        if (stopped || !waves.sendNext(capture)) {
            try (Slots.Slot memory = awaitMemory(capture)) {
                finish(capture, stopped);
            }
        }
        return Progress.ADVANCED;
    }

    /** For a stage that loads all events of the capture. */
    private Slots.Slot awaitMemory(OpenCapture capture) {
        long bytes = unitOfWork.inTransaction(() -> capture.rows().pendingBytes());
        return ReadingMemory.await(bytes * CapturingEvents.HEAP_BYTES_PER_BYTE);
    }

    private void finish(OpenCapture capture, boolean stopped) {
        List<EventFault> ofPositions = stopped
                ? List.of()
                : planning.addWaypoints(
                        unitOfWork.inTransaction(() -> capture.rows().withPositions()));
        capture.change(unitOfWork, rows -> {
            rows.replaceNotes(ofPositions, unitOfWork.now());
            store(capture, rows, stopped);
        });
        storage.update(unitOfWork.user().organisation());
    }

    private void plan(OpenCapture capture) {
        ArrivedEvents arrived = unitOfWork.inTransaction(() -> new ArrivedEvents(
                cursorRepository.height(), openEventRepository, epcisEventRepository, capture.rows()));
        StepPlan plan = planning.plan(arrived.toRun, arrived.backlog, capture.allOrNothing);
        long now = unitOfWork.now();
        capture.change(unitOfWork, rows -> {
            if (plan.adoptedBatches().isEmpty()) {
                rows.addSteps(plan.steps());
                rows.dropEvents(arrived.repeated);
                rows.markStoredBefore(arrived.waiting);
                rows.refuse(arrived.errors, now);
                rows.hold(plan.holds(), now);
                rows.markPlanned(arrived.duplicates(), arrived.height);
            } else {
                // counted like a failure, because a chain that refuses each issue would keep the capture adopting
                rows.awaitBatches(plan.adoptedBatches(), now + ISSUE_WAIT_MAX.toMillis());
            }
            if (!capture.allOrNothing || !rows.hasErrors()) {
                rows.warn(plan.warnings(), now);
            }
        });
    }

    private void store(OpenCapture capture, EpcisCaptureRepository rows, boolean stopped) {
        long now = unitOfWork.now();
        if (capture.givenUp) {
            rows.refuse(
                    List.of(
                            new EventFault(
                                    0,
                                    "epcis.broken",
                                    "Something broke on our side. Send the document again, and tell the operators if this happens twice.")),
                    now);
        }
        CaptureResult result = new CaptureResult(openEventRepository, capture, rows, now);
        if (stopped) {
            result.rollBack();
        }
        List<KeptEvent> fresh = result.write();
        if (capture.automatic) {
            rows.delete();
        } else if (fresh.isEmpty()) {
            endings.end(rows, capture.account);
        } else {
            append(capture, fresh, now);
        }
    }

    private void append(OpenCapture capture, List<KeptEvent> all, long now) {
        long first = epcisEventRepository.append(
                all.stream()
                        .map(event -> new EpcisEventRepository.NewEvent(event, 0))
                        .toList(),
                now);
        EventCommitments commitments = new EventCommitments(unitOfWork.newId());
        epcisAnchorRepository.insert(first, capture, commitments, all);
    }
}
