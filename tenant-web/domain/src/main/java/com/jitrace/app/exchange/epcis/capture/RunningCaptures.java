package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.exchange.epcis.format.EventFault;
import com.jitrace.app.exchange.epcis.format.KeptEvent;
import com.jitrace.app.exchange.epcis.step.PlanningSteps;
import com.jitrace.app.exchange.epcis.step.StepPlan;
import com.jitrace.app.exchange.epcis.store.EventStore;
import com.jitrace.app.exchange.epcis.work.EpcisTask;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Takes the oldest capture through its stages: plan, record wave after wave, store. */
@ApplicationScoped
class RunningCaptures implements EpcisTask {
    private final UnitOfWork unitOfWork;
    private final CaptureSenders senders;
    private final PlanningSteps planning;
    private final SendingWaves waves;
    private final CaptureEndings endings;
    private final PartnerStorage storage;

    @Inject
    RunningCaptures(
            UnitOfWork unitOfWork,
            CaptureSenders senders,
            PlanningSteps planning,
            SendingWaves waves,
            CaptureEndings endings,
            PartnerStorage storage) {
        this.unitOfWork = unitOfWork;
        this.senders = senders;
        this.planning = planning;
        this.waves = waves;
        this.endings = endings;
        this.storage = storage;
    }

    @Override
    public Sql dueAt() {
        return Sql.of("SELECT 0 FROM epcis_capture WHERE " + OpenCapture.IS_OPEN + " LIMIT 1");
    }

    @Override
    public Progress advance(OrganisationId organisation) {
        Optional<OpenCapture> oldest = unitOfWork.readDatabaseOf(organisation, OpenCapture::oldest);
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
            unitOfWork.inOwnDatabase(session -> {
                capture.rows(session).set("failures = failures + 1");
                return true;
            });
            throw e;
        }
    }

    private Progress work(OpenCapture capture) {
        if (!capture.planned && !capture.givenUp) {
            plan(capture);
            return Progress.ADVANCED;
        }
        Progress ofLastWave = waves.settle(capture);
        if (ofLastWave != Progress.IDLE) {
            return ofLastWave;
        }
        boolean stopped = capture.givenUp
                || (capture.allOrNothing
                        && unitOfWork.inOwnDatabase(
                                session -> capture.rows(session).hasErrors()));
        if (stopped || !waves.sendNext(capture)) {
            capture.change(unitOfWork, rows -> store(capture, rows, stopped));
            storage.update(unitOfWork.user().organisation());
        }
        return Progress.ADVANCED;
    }

    private void plan(OpenCapture capture) {
        Map<Integer, KeptEvent> events =
                unitOfWork.inOwnDatabase(session -> capture.rows(session).pending(Sql.of("TRUE")));
        Map<String, String> hashes = unitOfWork.inOwnDatabase(session -> new EventStore(session)
                .hashes(events.values().stream().map(KeptEvent::key).toList()));
        Map<Integer, KeptEvent> fresh = new TreeMap<>();
        List<Integer> repeated = new ArrayList<>();
        List<EventFault> errors = new ArrayList<>();
        events.forEach((place, event) -> {
            String known = hashes.putIfAbsent(event.key(), event.hash());
            if (known == null) {
                fresh.put(place, event);
            } else if (known.equals(event.hash())) {
                repeated.add(place);
            } else {
                errors.add(new EventFault(
                        place,
                        Capture.ID_TAKEN,
                        "Another event has the eventID " + event.id() + ". Give this one its own."));
            }
        });
        StepPlan plan = planning.plan(fresh, capture.allOrNothing);
        errors.addAll(plan.errors());
        capture.change(unitOfWork, rows -> {
            rows.addSteps(plan.steps());
            rows.drop(Sql.of("place IN (?)", repeated));
            rows.refuse(errors, unitOfWork.now());
            if (errors.isEmpty() || !capture.allOrNothing) {
                rows.warn(plan.warnings(), unitOfWork.now());
            }
            rows.set("state = 'PLANNED', events_repeated = ?", repeated.size());
        });
    }

    /** The chain forgets nothing, so a stopped capture still keeps the events whose steps are certified. */
    private void store(OpenCapture capture, CaptureRows rows, boolean stopped) {
        long now = unitOfWork.now();
        Map<Integer, KeptEvent> events = rows.pending(
                stopped
                        ? Sql.of(
                                "place IN (SELECT place FROM epcis_step WHERE capture = ? AND state = 'DONE')",
                                capture.number)
                        : Sql.of("TRUE"));
        if (capture.givenUp) {
            rows.refuse(
                    List.of(
                            new EventFault(
                                    0,
                                    "epcis.broken",
                                    "Something broke on our side. Send the document again, and tell the operators if this happens twice.")),
                    now);
        }
        if (stopped) {
            rows.warn(
                    events.keySet().stream()
                            .map(place -> new EventFault(
                                    place,
                                    "epcis.not-rolled-back",
                                    "Its step was certified before the error showed, so this event stays."))
                            .toList(),
                    now);
        }
        rows.drop(Sql.of("TRUE"));
        rows.set("state = 'STORED', events_stored = ?", events.size());
        if (events.isEmpty()) {
            endings.end(rows, capture.account);
            return;
        }
        List<KeptEvent> all = List.copyOf(events.values());
        long first = new EventStore(rows.session())
                .append(
                        all.stream()
                                .map(event -> new EventStore.NewEvent(event, 0))
                                .toList(),
                        now);
        EventCommitments commitments = new EventCommitments(unitOfWork.newId());
        Sql.of(
                        "INSERT INTO epcis_anchor (first_event, capture, account_id, seed, leaves) VALUES (?)",
                        List.of(
                                first,
                                capture.id,
                                capture.account,
                                commitments.seed(),
                                Hash.joined(commitments.leaves(all))))
                .execute(rows.session());
    }
}
