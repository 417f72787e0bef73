package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EventFault;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRules;
import com.jitrace.app.goods.movement.StepInput;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.ResolvedSelection;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Asks the rules about all steps of a document before the first is recorded. For later waves it overlooks what the earlier ones will change. */
@ApplicationScoped
class StepRehearsal {
    private static final Set<BlockReason> OF_UNITS =
            Set.of(BlockReason.PACKED, BlockReason.COMES_PACKED, BlockReason.NOT_INSIDE, BlockReason.TORN);
    /** No step of a document removes these. */
    private static final Set<BlockReason> LASTING = Set.of(
            BlockReason.RECALLED,
            BlockReason.ONLY_BACK,
            BlockReason.EXPIRED,
            BlockReason.OWNED,
            BlockReason.DAMAGED,
            BlockReason.UNCHECKED);

    private record Way(StepKind kind, Optional<PlaceInput> where, String addressee, boolean touched, String product) {}

    private final RecordingSteps recording;
    private final MovementRules rules;
    private final SelectionResolver resolver;

    @Inject
    StepRehearsal(RecordingSteps recording, MovementRules rules, SelectionResolver resolver) {
        this.recording = recording;
        this.rules = rules;
        this.resolver = resolver;
    }

    List<EventFault> faults(SignedIn who, StepPlan plan) {
        List<EventFault> faults = new ArrayList<>();
        recording
                .groups(plan.steps().stream()
                        .filter(one -> one.wave() == 0)
                        .map(StepPlan.Planned::step)
                        .toList())
                .forEach(group -> faults.addAll(recording.check(group)));
        Map<Way, Map<IssuedItem, EventStep>> later = new LinkedHashMap<>();
        for (StepPlan.Planned one : plan.steps()) {
            EventStep step = one.step();
            if (!step.kind().isOpenTo(who)) {
                faults.add(RecordingSteps.notAllowed(step));
            } else if (one.wave() > 0 && !step.kind().isAtBench()) {
                one.touched().forEach(item -> add(later, step, item, true));
                one.untouched().forEach(item -> add(later, step, item, plan.hasCorrections()));
            }
        }
        later.forEach((way, steps) -> {
            List<IssuedItem> items = List.copyOf(steps.keySet());
            for (int from = 0; from < items.size(); from += Selection.Codes.CODES_MAX) {
                List<IssuedItem> some = items.subList(from, Math.min(items.size(), from + Selection.Codes.CODES_MAX));
                for (Refusal refusal : refusals(who.organisation(), way, some)) {
                    Map<Integer, EventStep> refused = new TreeMap<>();
                    some.stream()
                            .filter(item -> concerns(refusal, item))
                            .map(item -> Objects.requireNonNull(steps.get(item)))
                            .forEach(step -> refused.put(step.place(), step));
                    refused.values().forEach(step -> faults.add(step.fault(refusal)));
                }
            }
        });
        return faults;
    }

    private static void add(
            Map<Way, Map<IssuedItem, EventStep>> later, EventStep step, IssuedItem item, boolean touched) {
        later.computeIfAbsent(
                        new Way(
                                step.kind(),
                                step.where(),
                                step.kind() == StepKind.SHIP ? step.other() : "",
                                touched,
                                item.productId()),
                        way -> new LinkedHashMap<>())
                .putIfAbsent(item, step);
    }

    private List<Refusal> refusals(OrganisationId self, Way way, List<IssuedItem> items) {
        ResolvedSelection goods = resolver.inPortions(
                self,
                new Selection.Codes(
                        items.stream().map(item -> item.code().value()).toList()));
        Predicate<Refusal> mended = refusal -> refusal.blocked()
                .map(BlockedGoods::why)
                .filter(why ->
                        way.touched() ? !LASTING.contains(why) : OF_UNITS.contains(why) || why == BlockReason.PACK_RULE)
                .isPresent();
        Movement movement = new Movement(
                Movement.Procedure.PLAIN,
                way.kind().act(),
                way.where(),
                goods.shares(),
                "",
                way.addressee(),
                true,
                Optional.empty(),
                StepInput.ofScans("", goods.shares()));
        return rules.judge(self, movement, mended).refusals().stream()
                .filter(mended.negate())
                .toList();
    }

    private static boolean concerns(Refusal refusal, IssuedItem item) {
        return refusal.blocked()
                .map(BlockedGoods::goods)
                .map(goods -> goods.ref().isEmpty()
                        || (goods.ref().equals(item.ref())
                                && goods.first() <= item.index()
                                && item.index() <= goods.last()))
                .orElse(true);
    }
}
