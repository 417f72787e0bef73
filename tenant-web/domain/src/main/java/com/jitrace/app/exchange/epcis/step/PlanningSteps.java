package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EventFault;
import com.jitrace.app.exchange.epcis.format.KeptEvent;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the steps of a document's events for the signed-in user; records nothing. */
@ApplicationScoped
public class PlanningSteps {
    private final UnitOfWork unitOfWork;
    private final MappingContexts contexts;
    private final RecordingSteps recording;

    @Inject
    PlanningSteps(UnitOfWork unitOfWork, MappingContexts contexts, RecordingSteps recording) {
        this.unitOfWork = unitOfWork;
        this.contexts = contexts;
        this.recording = recording;
    }

    /**
     * @param events by their place in the document
     * @param allOrNothing whether the rules are asked about all steps in advance
     */
    public StepPlan plan(Map<Integer, KeptEvent> events, boolean allOrNothing) {
        OrganisationId self = unitOfWork.user().organisation();
        StepPlan plan = new StepPlan(allOrNothing);
        EventMapping.Context context = contexts.open(self, plan, unitOfWork.now());
        Set<String> declaredWrong = new HashSet<>();
        events.forEach((place, event) -> {
            if (event.declaresError()) {
                declaredWrong.add(event.id());
                declare(place, event, context);
            }
        });
        // EPCIS gives the order in a document no meaning; each event is read twice, so that only one tree is in memory
        events.entrySet().stream()
                .filter(one -> !declaredWrong.contains(one.getValue().id()))
                .map(one -> Map.entry(one.getValue().event().time(), one))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .forEachOrdered(
                        one -> new EventMapping(one.getKey(), one.getValue().event(), context).map());
        if (allOrNothing) {
            checkAll(plan);
        }
        return plan;
    }

    /** Leaves out the faults that only follow from that of an earlier event. */
    private void checkAll(StepPlan plan) {
        Map<Integer, EventFault> faults = recording.check(plan.steps());
        Set<Integer> failed =
                plan.errors().stream().map(EventFault::event).collect(Collectors.toCollection(HashSet::new));
        for (StepPlan.Planned one : plan.steps()) {
            int place = one.step().place();
            if (faults.containsKey(place)
                    && failed.add(place)
                    && one.after().stream().noneMatch(failed::contains)) {
                plan.errors().add(faults.get(place));
            }
        }
    }

    private void declare(int place, KeptEvent declaration, EventMapping.Context context) {
        StepPlan plan = context.plan();
        Optional<EventStep> correction = unitOfWork
                .readDatabaseOf(
                        unitOfWork.user().organisation(),
                        Sql.of(
                                "SELECT outbox_id FROM epcis_entry WHERE sole_event = ? LIMIT 1",
                                KeptEvent.key(declaration.id(), false))::texts)
                .stream()
                .findFirst()
                .map(new EventMapping(place, declaration.event(), context)::correction);
        List<EventFault> against = correction.map(recording::checkAlone).orElse(List.of());
        if (correction.isPresent() && against.isEmpty()) {
            plan.correct(correction.get());
        } else {
            plan.warnings()
                    .add(new EventFault(
                            place,
                            "epcis.not-corrected",
                            "The declaration is only noted. "
                                    + (against.isEmpty()
                                            ? "If the event moved goods, correct that record in the console."
                                            : against.getFirst().detail())));
        }
    }
}
