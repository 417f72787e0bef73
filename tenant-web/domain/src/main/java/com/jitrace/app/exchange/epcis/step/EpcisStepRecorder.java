package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEventFault;
import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.movement.MovementRoles;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.ValidatedSteps;
import com.jitrace.app.goods.movement.command.CorrectGoodsCommand;
import com.jitrace.app.goods.movement.command.CorrectRecordCommand;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.NameLotCommand;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.movement.step.MovementTimeLimits;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.AccessCheckedCodeResolver;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.assembly.AssemblyService;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Hands the steps of events to the use cases of the console, as the signed-in user. Steps of one act go together, like the rows of a file. */
@ApplicationScoped
public class EpcisStepRecorder {

    private static final long JOINED_WITHIN_MILLIS = 60_000;

    /**
     * Either all steps of a group are in these submissions, or none is recorded and some are held. Sales of recalled goods are recorded with a
     * warning and without a submission.
     *
     * @param warnings of packs
     */
    public record Attempt(List<Long> submissions, List<EpcisHoldReason> holds, List<EpcisEventFault> warnings) {
        static Attempt refused(List<EpcisHoldReason> holds) {
            return new Attempt(List.of(), holds, List.of());
        }
    }

    private final UnitOfWork unitOfWork;
    private final MovementService movementService;
    private final AssemblyService assemblyService;
    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final ReadModelQueries readModelQueries;
    private final EpcisGoodsQueries epcisGoodsQueries;
    private final MovementRoles movementRoles;

    @Inject
    EpcisStepRecorder(
            UnitOfWork unitOfWork,
            MovementService movementService,
            AssemblyService assemblyService,
            AccessCheckedCodeResolver accessCheckedCodeResolver,
            ReadModelQueries readModelQueries,
            EpcisGoodsQueries epcisGoodsQueries,
            MovementRoles movementRoles) {
        this.readModelQueries = readModelQueries;
        this.unitOfWork = unitOfWork;
        this.movementService = movementService;
        this.assemblyService = assemblyService;
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.epcisGoodsQueries = epcisGoodsQueries;
        this.movementRoles = movementRoles;
    }

    /** Divides a wave into what is recorded together. Work at the bench comes first, because not all of it can be checked in advance. */
    public List<List<EpcisEventStep>> groups(List<EpcisEventStep> wave) {
        return List.copyOf(wave.stream()
                .sorted(Comparator.comparing(step -> !EpcisActMapping.isAtBench(step.kind())))
                .collect(Collectors.groupingBy(
                        step -> EpcisActMapping.isRecordedAlone(step.kind())
                                ? String.valueOf(step.place())
                                : step.kind().name(),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values());
    }

    private boolean isAllowed(EpcisEventStep step) {
        return movementRoles.allow(step.kind());
    }

    private static EpcisHoldReason notAllowed(EpcisEventStep step) {
        return new EpcisHoldReason(
                new EpcisEventFault(
                        step.place(),
                        "epcis.not-allowed",
                        "Your account may not record the step '" + step.kind().written() + "'."),
                otherwise(step));
    }

    private static EpcisHoldReason.Cause otherwise(EpcisEventStep step) {
        return step.lenient() ? EpcisHoldReason.Cause.PERSON : EpcisHoldReason.Cause.REFUSED;
    }

    private EpcisHoldReason hold(EpcisEventStep step, MovementRefusal refusal) {
        return isEarly(refusal)
                ? new EpcisHoldReason(
                        step.fault(refusal),
                        EpcisHoldReason.Cause.EARLIER_EVENT,
                        step.kind() == AuthorisableAct.PACK ? step.other() : "",
                        List.of())
                : new EpcisHoldReason(step.fault(refusal), otherwise(step));
    }

    /** Goods that the sender has had and given away are not waited for: the event would move them when they come back. */
    private boolean isEarly(MovementRefusal refusal) {
        return refusal.blocked()
                .map(blocked -> switch (blocked.why()) {
                    case NOT_RELEASED, NOT_SENT, TO_RECEIVE -> true;
                    case NOT_HELD ->
                        blocked.goods().isItems()
                                && unitOfWork
                                        .readOnly(() -> readModelQueries.state(
                                                blocked.goods().ref(),
                                                blocked.goods().first()))
                                        .status()
                                        .isEmpty();
                    default -> false;
                })
                .orElseGet(() -> Set.of("capture.unknown-unit", CorrectGoodsCommand.NO_SHIPMENT)
                        .contains(refusal.code()));
    }

    /** Checks all steps of a document as one list; the holds by the place of their event. */
    Map<Integer, EpcisHoldReason> check(List<EpcisStepPlan.Planned> document) {
        Map<AuthorisableAct, Boolean> acts = new EnumMap<>(AuthorisableAct.class);
        Predicate<EpcisEventStep> isAllowed = step -> acts.computeIfAbsent(step.kind(), act -> isAllowed(step));
        List<EpcisEventStep> allowed = document.stream()
                .sorted(Comparator.comparingInt(EpcisStepPlan.Planned::wave)
                        .thenComparing(one -> one.step().kind()))
                .map(EpcisStepPlan.Planned::step)
                .filter(isAllowed)
                .toList();
        return Stream.concat(
                        document.stream()
                                .filter(one -> !isAllowed.test(one.step())
                                        || (one.wave() == 0 && one.step().kind() == AuthorisableAct.ASSEMBLE))
                                .flatMap(one -> isAllowed.test(one.step())
                                        ? againstAssembly(one.step())
                                        : Stream.of(notAllowed(one.step()))),
                        allowed.isEmpty()
                                ? Stream.empty()
                                : refused(allowed, ReleaseEventJoiner.check(steps(allowed), movementService::check))
                                        .stream())
                .collect(Collectors.toMap(EpcisHoldReason::place, hold -> hold, (first, later) -> first));
    }

    private Stream<EpcisHoldReason> againstAssembly(EpcisEventStep step) {
        return assemblyService.compare(scanned(step), false).refusals().stream()
                .limit(1)
                .map(refusal -> hold(step, refusal));
    }

    /** The submissions are written by its last transaction, which a caller can hold open with a {@link com.jitrace.app.organisation.tenancy.DeferredCommit}. */
    public Attempt record(List<EpcisEventStep> group) {
        EpcisEventStep first = group.getFirst();
        if (!isAllowed(first)) {
            return Attempt.refused(
                    group.stream().map(EpcisStepRecorder::notAllowed).toList());
        }
        if (EpcisActMapping.isRecordedAlone(first.kind())) {
            return attempt(group, recordAlone(first), waiting -> Map.of(first.place(), waiting.findings()));
        }
        ValidatedSteps checked = ReleaseEventJoiner.check(steps(group), movementService::check);
        return checked.refused().isEmpty()
                ? attempt(
                        group,
                        movementService.record(checked, write -> write.get()),
                        waiting -> checked.findingsByRow())
                : Attempt.refused(refused(group, checked));
    }

    private RecordingResult recordAlone(EpcisEventStep step) {
        return switch (step.kind()) {
            case ASSEMBLE -> assemblyService.assemble(scanned(step), false, step.where());
            case DISASSEMBLE -> assemblyService.takeOut(scanned(step), step.where());
            case DESTROY -> assemblyService.scrap(step.names(), "", step.where());
            default -> movementService.record(correction(step));
        };
    }

    private Attempt attempt(
            List<EpcisEventStep> group,
            RecordingResult recorded,
            Function<RecordingResult.Waiting, Map<Integer, List<PackFinding>>> findings) {
        return switch (recorded) {
            case RecordingResult.Waiting waiting ->
                new Attempt(waiting.outboxIds(), List.of(), warnings(findings.apply(waiting)));
            case RecordingResult.NotRecorded not ->
                Attempt.refused(group.stream()
                        .map(step -> hold(step, not.refusals().getFirst()))
                        .toList());
        };
    }

    private static List<EpcisEventFault> warnings(Map<Integer, List<PackFinding>> findings) {
        List<EpcisEventFault> warnings = new ArrayList<>();
        findings.forEach((place, found) -> found.forEach(one ->
                warnings.add(new EpcisEventFault(place, one.code(), one.text().english()))));
        return warnings;
    }

    private List<EpcisHoldReason> refused(List<EpcisEventStep> steps, ValidatedSteps checked) {
        Map<Integer, ValidatedSteps.RefusedStep> refused = checked.refusals();
        return steps.stream()
                .filter(step -> !EpcisActMapping.isRecordedAlone(step.kind()))
                .flatMap(step -> Stream.ofNullable(refused.get(step.place())).map(why -> hold(step, why.refusal())))
                .toList();
    }

    private static AssemblyService.Scanned scanned(EpcisEventStep step) {
        return new AssemblyService.Scanned(step.other(), step.names(), List.of());
    }

    private MovementCommand correction(EpcisEventStep step) {
        if (step.other().startsWith(EpcisEventStep.TO_LOT)) {
            return new NameLotCommand(
                    new GoodsSelection.Found(List.copyOf(items(List.of(step)).values()), List.of()),
                    step.other().substring(EpcisEventStep.TO_LOT.length()),
                    step.days());
        } else if (!step.other().isEmpty() && !step.other().startsWith(EpcisEventStep.AMONG)) {
            return new CorrectRecordCommand(Long.parseLong(step.other()), step.where());
        }
        return new CorrectGoodsCommand(
                new GoodsSelection.Found(List.copyOf(items(List.of(step)).values()), step.units()),
                Stream.of(step.other().split(" ", -1))
                        .skip(1)
                        .map(Long::valueOf)
                        .toList(),
                step.at() + JOINED_WITHIN_MILLIS,
                step.where());
    }

    private List<MovementStep> steps(List<EpcisEventStep> events) {
        long now = unitOfWork.now();
        Map<Code, IssuedItem> items = items(events);
        Map<Long, Long> lastOfMinute = events.stream()
                .collect(Collectors.toMap(step -> step.at() / JOINED_WITHIN_MILLIS, EpcisEventStep::at, Math::max));
        List<MovementStep> steps = new ArrayList<>();
        for (EpcisEventStep event : events) {
            Optional<Long> at = Optional.ofNullable(lastOfMinute.get(event.at() / JOINED_WITHIN_MILLIS))
                    .filter(time -> MovementTimeLimits.fits(time, now, event.action()));
            List<IssuedItem> named = event.allCodes()
                    .flatMap(code -> Stream.ofNullable(items.get(code)))
                    .toList();
            // each product has a lot of its own under the event's number
            Collection<List<IssuedItem>> parts = event.kind() == AuthorisableAct.RELEASE && !named.isEmpty()
                    ? named.stream()
                            .collect(Collectors.groupingBy(IssuedItem::productId))
                            .values()
                    : List.of(named);
            parts.forEach(some -> steps.add(new MovementStep(
                    event.place(),
                    event.action(),
                    new GoodsSelection.Found(some, event.units()),
                    event.where(),
                    at,
                    event.values())));
        }
        return steps;
    }

    private Map<Code, IssuedItem> items(List<EpcisEventStep> steps) {
        return accessCheckedCodeResolver.locate(
                unitOfWork.user().organisation(),
                steps.stream().flatMap(EpcisEventStep::allCodes).toList());
    }

    /** The steps of which these certified entries moved any goods. */
    public List<EpcisEventStep> movedBy(List<EpcisEventStep> steps, List<String> entries) {
        Map<Code, IssuedItem> items = items(steps);
        return unitOfWork.inTransaction(() -> {
            Map<BatchRef, BitSet> moved = new HashMap<>();
            epcisGoodsQueries
                    .itemsMovedBy(entries)
                    .forEach(some -> moved.computeIfAbsent(some.ref(), ref -> new BitSet())
                            .set(some.first(), some.last() + 1));
            Set<String> units = Set.copyOf(epcisGoodsQueries.unitsMovedBy(entries));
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
