package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EventFault;
import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.movement.CheckedSteps;
import com.jitrace.app.goods.movement.EventTime;
import com.jitrace.app.goods.movement.MovementRoles;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.CorrectRecord;
import com.jitrace.app.goods.movement.step.Step;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.goods.selection.VisibleCodes;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.assembly.AssemblingItems;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Hands the steps of events to the use cases of the console, as the signed-in user. Steps of one act go together, like the rows of a file. */
@ApplicationScoped
public class RecordingSteps {

    private static final long JOINED_WITHIN_MILLIS = 60_000;

    /**
     * Either all steps of a group are in these submissions, or none is recorded and some have a fault.
     *
     * @param warnings of packs
     */
    public record Attempt(List<Long> submissions, List<EventFault> faults, List<EventFault> warnings) {
        static Attempt refused(List<EventFault> faults) {
            return new Attempt(List.of(), faults, List.of());
        }
    }

    private final UnitOfWork unitOfWork;
    private final RecordingMovements movements;
    private final AssemblingItems assembling;
    private final VisibleCodes visibleCodes;

    @Inject
    RecordingSteps(
            UnitOfWork unitOfWork,
            RecordingMovements movements,
            AssemblingItems assembling,
            VisibleCodes visibleCodes) {
        this.unitOfWork = unitOfWork;
        this.movements = movements;
        this.assembling = assembling;
        this.visibleCodes = visibleCodes;
    }

    /** Divides a wave into what is recorded together. Work at the bench comes first, because not all of it can be checked in advance. */
    public List<List<EventStep>> groups(List<EventStep> wave) {
        return List.copyOf(wave.stream()
                .sorted(Comparator.comparing(step -> !EventActs.isAtBench(step.kind())))
                .collect(Collectors.groupingBy(
                        step -> EventActs.isRecordedAlone(step.kind())
                                ? String.valueOf(step.place())
                                : step.kind().name(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values());
    }

    private boolean isAllowed(EventStep step) {
        return MovementRoles.allow(unitOfWork, step.kind());
    }

    private static EventFault notAllowed(EventStep step) {
        return new EventFault(
                step.place(),
                "epcis.not-allowed",
                "Your account may not record the step '" + step.kind().written() + "'.");
    }

    /** Checks all steps of a document as one list; the faults by the place of their event. */
    Map<Integer, EventFault> check(List<StepPlan.Planned> document) {
        List<EventStep> allowed = document.stream()
                .sorted(Comparator.comparingInt(StepPlan.Planned::wave)
                        .thenComparing(one -> one.step().kind()))
                .map(StepPlan.Planned::step)
                .filter(this::isAllowed)
                .toList();
        return Stream.concat(
                        document.stream()
                                .filter(one -> !isAllowed(one.step())
                                        || (one.wave() == 0 && one.step().kind() == Act.ASSEMBLE))
                                .flatMap(one -> checkAlone(one.step()).stream()),
                        allowed.isEmpty() ? Stream.empty() : refused(allowed, movements.check(steps(allowed))).stream())
                .collect(Collectors.toMap(EventFault::event, fault -> fault, (first, later) -> first));
    }

    /** The role, and what is known against an assembly or a correction now. */
    List<EventFault> checkAlone(EventStep step) {
        if (!isAllowed(step)) {
            return List.of(notAllowed(step));
        }
        List<Refusal> refusals = step.kind() == Act.ASSEMBLE
                ? assembling.compare(scanned(step), false).refusals()
                : movements.check(correction(step));
        return refusals.stream().limit(1).map(step::fault).toList();
    }

    /** The submissions are written by its last transaction, which a caller can hold open with a {@link com.jitrace.app.organisation.tenancy.LateCommit}. */
    public Attempt record(List<EventStep> group) {
        EventStep first = group.getFirst();
        if (!isAllowed(first)) {
            return Attempt.refused(
                    group.stream().map(RecordingSteps::notAllowed).toList());
        }
        if (EventActs.isRecordedAlone(first.kind())) {
            return attempt(group, recordAlone(first), waiting -> Map.of(first.place(), waiting.findings()));
        }
        CheckedSteps checked = movements.check(steps(group));
        return checked.refused().isEmpty()
                ? attempt(
                        group,
                        movements.record(checked, (session, write) -> write.get()),
                        waiting -> checked.findingsByRow())
                : Attempt.refused(refused(group, checked));
    }

    private Recorded recordAlone(EventStep step) {
        return switch (step.kind()) {
            case ASSEMBLE -> assembling.assemble(scanned(step), false, step.where());
            case DISASSEMBLE -> assembling.takeOut(scanned(step), step.where());
            case DESTROY -> assembling.scrap(step.names(), "", step.where());
            default -> movements.record(correction(step));
        };
    }

    private static Attempt attempt(
            List<EventStep> group,
            Recorded recorded,
            Function<Recorded.Waiting, Map<Integer, List<PackFinding>>> findings) {
        return switch (recorded) {
            case Recorded.Waiting waiting ->
                new Attempt(waiting.outboxIds(), List.of(), warnings(findings.apply(waiting)));
            case Recorded.NotRecorded not ->
                Attempt.refused(group.stream()
                        .map(step -> step.fault(not.refusals().getFirst()))
                        .toList());
        };
    }

    private static List<EventFault> warnings(Map<Integer, List<PackFinding>> findings) {
        List<EventFault> warnings = new ArrayList<>();
        findings.forEach((place, found) -> found.forEach(
                one -> warnings.add(new EventFault(place, one.code(), one.text().english()))));
        return warnings;
    }

    private static List<EventFault> refused(List<EventStep> steps, CheckedSteps checked) {
        Map<Integer, CheckedSteps.RefusedStep> refused = checked.refusals();
        return steps.stream()
                .filter(step -> !EventActs.isRecordedAlone(step.kind()))
                .flatMap(step -> Stream.ofNullable(refused.get(step.place())).map(why -> step.fault(why.refusal())))
                .toList();
    }

    private static AssemblingItems.Scanned scanned(EventStep step) {
        return new AssemblingItems.Scanned(step.other(), step.names(), List.of());
    }

    private static CorrectRecord correction(EventStep step) {
        return new CorrectRecord(Long.parseLong(step.other()), step.where());
    }

    private List<Step> steps(List<EventStep> events) {
        long now = unitOfWork.now();
        Map<Code, IssuedItem> items = items(events);
        Map<Long, Long> lastOfMinute = events.stream()
                .collect(Collectors.toMap(step -> step.at() / JOINED_WITHIN_MILLIS, EventStep::at, Math::max));
        List<Step> steps = new ArrayList<>();
        for (EventStep event : events) {
            Optional<Long> at = Optional.ofNullable(lastOfMinute.get(event.at() / JOINED_WITHIN_MILLIS))
                    .filter(time -> EventTime.isRecent(time, now));
            List<IssuedItem> named = event.allCodes()
                    .flatMap(code -> Stream.ofNullable(items.get(code)))
                    .toList();
            // each product has a lot of its own under the event's number
            Collection<List<IssuedItem>> parts = event.kind() == Act.RELEASE && !named.isEmpty()
                    ? named.stream()
                            .collect(Collectors.groupingBy(IssuedItem::productId))
                            .values()
                    : List.of(named);
            parts.forEach(some -> steps.add(new Step(
                    event.place(),
                    event.action(),
                    new Selection.Found(some, event.units()),
                    event.where(),
                    at,
                    event.values())));
        }
        return steps;
    }

    private Map<Code, IssuedItem> items(List<EventStep> steps) {
        return visibleCodes.locate(
                unitOfWork.user().organisation(),
                steps.stream().flatMap(EventStep::allCodes).toList());
    }

    /** The steps of which these certified entries moved any goods. */
    public List<EventStep> movedBy(List<EventStep> steps, List<String> entries) {
        Map<Code, IssuedItem> items = items(steps);
        return unitOfWork.inOwnDatabase(session -> {
            Map<String, BitSet> moved = new HashMap<>();
            Sql.of("SELECT ref, first_index, last_index FROM rm_event WHERE entry IN (?)", entries)
                    .list(session, row -> new Selection.Range(row.getString(1), row.getInt(2), row.getInt(3)))
                    .forEach(some -> moved.computeIfAbsent(some.ref(), ref -> new BitSet())
                            .set(some.first(), some.last() + 1));
            Set<String> units = Set.copyOf(Sql.of(
                            "SELECT l.sscc FROM rm_unit_event e JOIN unit_label l ON l.unit_id = e.unit WHERE e.entry IN (?) UNION SELECT l.sscc FROM rm_event e JOIN unit_label l ON l.unit_id = e.prior_unit WHERE e.entry IN (?)",
                            entries,
                            entries)
                    .texts(session));
            return steps.stream()
                    .filter(step -> step.units().stream().anyMatch(units::contains)
                            || step.codes().stream()
                                    .map(Code::new)
                                    .map(items::get)
                                    .anyMatch(item -> item != null
                                            && moved.getOrDefault(item.ref(), new BitSet())
                                                    .get(item.index())))
                    .toList();
        });
    }
}
