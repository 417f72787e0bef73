package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.exchange.epcis.step.EpcisEventStep;
import com.jitrace.app.exchange.epcis.step.EpcisStepRecorder;
import com.jitrace.app.exchange.epcis.store.CapturedEntryRepository;
import com.jitrace.app.exchange.epcis.work.EpcisTask;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.DeferredCommit;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Records a wave of steps, each group in one transaction with the mark that it is sent, and finds out what the chain made of it. */
@ApplicationScoped
class EpcisStepWaveSubmitter {
    /** So that other organisations get their turn. */
    private static final int GROUPS_PER_TURN_MAX = 100;
    /** The chain refuses a submission as a whole; at the next try the rules know which of its events is the cause. */
    private static final int TRIES_MAX = 3;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final EpcisStepRecorder epcisStepRecorder;
    private final CaptureJobRepository captureJobRepository;
    private final CapturedEntryRepository capturedEntryRepository;
    private final EpcisCaptureRepository epcisCaptureRepository;

    @Inject
    EpcisStepWaveSubmitter(
            UnitOfWork unitOfWork,
            Databases databases,
            EpcisStepRecorder epcisStepRecorder,
            CaptureJobRepository captureJobRepository,
            CapturedEntryRepository capturedEntryRepository,
            EpcisCaptureRepository epcisCaptureRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.epcisStepRecorder = epcisStepRecorder;
        this.captureJobRepository = captureJobRepository;
        this.capturedEntryRepository = capturedEntryRepository;
        this.epcisCaptureRepository = epcisCaptureRepository;
    }

    /** False when no step is left. */
    boolean sendNext(RunningEpcisCapture capture) {
        List<EpcisEventStep> wave = unitOfWork.inTransaction(() -> epcisCaptureRepository.nextWave(capture.number));
        for (List<EpcisEventStep> group : epcisStepRecorder.groups(wave).stream()
                .limit(GROUPS_PER_TURN_MAX)
                .toList()) {
            if (!send(capture, group) && capture.allOrNothing) {
                break;
            }
        }
        return !wave.isEmpty();
    }

    private boolean send(RunningEpcisCapture capture, List<EpcisEventStep> group) {
        // no marker is needed: what the use cases write before their submissions can be repeated
        try (DeferredCommit late = databases.commitLate(unitOfWork.user().organisation(), () -> {})) {
            EpcisStepRecorder.Attempt attempt = epcisStepRecorder.record(group);
            if (attempt.submissions().isEmpty()
                    && attempt.holds().isEmpty()
                    && attempt.warnings().isEmpty()) {
                throw new IllegalStateException("event " + group.getFirst().place() + " of " + capture.id
                        + " was neither recorded nor refused");
            }
            late.commit(() -> {
                capture.claim();
                epcisCaptureRepository.hold(capture.number, attempt.holds(), unitOfWork.now());
                epcisCaptureRepository.warn(capture.number, attempt.warnings(), unitOfWork.now());
                if (attempt.holds().isEmpty() && attempt.submissions().isEmpty()) {
                    finish(capture, group);
                } else if (attempt.holds().isEmpty()) {
                    epcisCaptureRepository.markStepsSent(capture.number, group, capture.revision());
                    captureJobRepository.insertSubmissions(attempt.submissions(), capture);
                }
            });
            capture.committed();
            return attempt.holds().isEmpty();
        }
    }

    /** Idle when nothing is on its way. */
    EpcisTask.Progress settle(RunningEpcisCapture capture) {
        List<CaptureJobRepository.Sent> all =
                databases.readOnly(unitOfWork.user().organisation(), () -> captureJobRepository.submissionsOf(capture));
        if (!all.stream().allMatch(CaptureJobRepository.Sent::decided)) {
            return EpcisTask.Progress.WAITS_FOR_CHAIN;
        }
        all.stream()
                .collect(Collectors.groupingBy(CaptureJobRepository.Sent::sending))
                .values()
                .forEach(together -> settleGroup(capture, together));
        return all.isEmpty() ? EpcisTask.Progress.IDLE : EpcisTask.Progress.ADVANCED;
    }

    private void settleGroup(RunningEpcisCapture capture, List<CaptureJobRepository.Sent> together) {
        int sending = together.getFirst().sending();
        List<Long> submissions =
                together.stream().map(CaptureJobRepository.Sent::submission).toList();
        List<EpcisEventStep> steps =
                unitOfWork.inTransaction(() -> epcisCaptureRepository.sentSteps(capture.number, sending));
        Map<String, Long> entries = unitOfWork.inTransaction(() -> capturedEntryRepository.of(submissions));
        String refusal = together.stream()
                .map(CaptureJobRepository.Sent::refusal)
                .filter(why -> !why.isEmpty())
                .findFirst()
                .orElse("");
        List<EpcisEventStep> done =
                refusal.isEmpty() ? steps : epcisStepRecorder.movedBy(steps, List.copyOf(entries.keySet()));
        capture.change(unitOfWork, () -> {
            List<String> keys = epcisCaptureRepository.keys(capture.number, done);
            boolean sole = steps.size() == 1 && keys.size() == 1 && submissions.size() == 1;

            capturedEntryRepository.settle(submissions, entries, sole ? keys.getFirst() : "");
            capturedEntryRepository.share(sole ? List.of() : keys, submissions, unitOfWork.now());
            finish(capture, done);
            if (!refusal.isEmpty()) {
                retry(capture, sending, done, refusal);
            }
        });
    }

    private void finish(RunningEpcisCapture capture, List<EpcisEventStep> done) {
        epcisCaptureRepository.markStepsDone(capture.number, done);
        Set<Integer> unfinished = epcisCaptureRepository.placesWithOpenStep(capture.number);
        epcisCaptureRepository.countMoved(
                capture.number,
                done.stream().filter(step -> !unfinished.contains(step.place())).count());
    }

    private void retry(RunningEpcisCapture capture, int sending, List<EpcisEventStep> done, String refusal) {
        epcisCaptureRepository.warn(
                capture.number,
                done.stream()
                        .filter(step -> step.codes().size() + step.units().size() > 1)
                        .map(step -> new EpcisEventFault(
                                step.place(),
                                "epcis.partly-refused",
                                "Check that all of its goods have moved. The chain refused a submission beside theirs: "
                                        + refusal))
                        .toList(),
                unitOfWork.now());
        epcisCaptureRepository.refuse(
                capture.number,
                epcisCaptureRepository.exhaustedSteps(capture.number, sending, TRIES_MAX).stream()
                        .map(step -> new EpcisEventFault(
                                step.place(), "epcis.chain-refused", "The chain refused the step: " + refusal))
                        .toList(),
                unitOfWork.now());
        epcisCaptureRepository.reopenSteps(capture.number, epcisCaptureRepository.sentSteps(capture.number, sending));
    }
}
