package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.custody.WholeUnitFinder;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Checks a list of steps in its order: each against the goods as the accepted steps before it leave them. The goods are read once, and the rules are
 * asked once for each round of independent steps, so the work grows in proportion to the list.
 */
@ApplicationScoped
class StepChecker {

    private final Databases databases;
    private final MovementGoodsResolver movementGoodsResolver;
    private final StepRuleEvaluator stepRuleEvaluator;
    private final Projector projector;
    private final ReadModelQueries readModelQueries;
    private final UnitLabelRepository unitLabelRepository;

    @Inject
    StepChecker(
            Databases databases,
            MovementGoodsResolver movementGoodsResolver,
            StepRuleEvaluator stepRuleEvaluator,
            Projector projector,
            ReadModelQueries readModelQueries,
            UnitLabelRepository unitLabelRepository) {
        this.databases = databases;
        this.movementGoodsResolver = movementGoodsResolver;
        this.stepRuleEvaluator = stepRuleEvaluator;
        this.projector = projector;
        this.readModelQueries = readModelQueries;
        this.unitLabelRepository = unitLabelRepository;
    }

    /** Writes nothing, and checks no roles. Call it outside transactions. */
    ValidatedSteps check(OrganisationId self, List<MovementStep> steps) {
        // to check one refused step twice costs less than a further query for each sale
        long height = steps.size() > 1 ? height(self) : -1;
        return checked(Optional.of(decideAll(movementGoodsResolver.read(self, steps)))
                .filter(draft -> !draft.mayBeOutdated || !hasNewerBlocks(self, height))
                .orElseGet(() -> decideAll(movementGoodsResolver.read(self, steps))));
    }

    /**
     * Checks sales of which each is a request of its own, and returns the accepted ones by their row. It returns none while the state of the goods
     * cannot be predicted, because that may be possible for each sale alone. A sale of which a brand must be told is left out too.
     */
    Map<Integer, ValidatedSteps> checkRequests(OrganisationId self, List<MovementStep> sales) {
        MovementDraft draft = movementGoodsResolver.read(self, sales);
        if (!draft.goods.isReliable()) {
            return Map.of();
        }
        draft.rowsAreRequests = true;
        Map<Integer, ValidatedSteps> accepted = new TreeMap<>();
        decideAll(draft).steps.stream()
                .filter(one -> one.isAccepted() && !one.stopped.isNews() && one.soldOutside.isEmpty())
                .forEach(one -> accepted.put(one.step.row(), new ValidatedSteps(draft, one)));
        return accepted;
    }

    private boolean hasNewerBlocks(OrganisationId self, long height) {
        projector.follow(self);
        return height(self) != height;
    }

    private long height(OrganisationId self) {
        return databases.readOnly(self, () -> readModelQueries.cursor().height());
    }

    private MovementDraft decideAll(MovementDraft draft) {
        IndependentStepGroup round = new IndependentStepGroup();
        for (PlannedStep next : draft.steps) {
            if (!joins(draft, round, next)) {
                List<PlannedEntry> entries = decide(draft, round);
                draft.advance(round.accepted(), entries);
                round = new IndependentStepGroup();
                movementGoodsResolver.locate(draft, next);
            }
            if (next.isAccepted()) {
                round.add(next);
            }
        }
        decide(draft, round);
        return draft;
    }

    private boolean joins(MovementDraft draft, IndependentStepGroup round, PlannedStep next) {
        if (!round.mayTake(next, draft)) {
            return false;
        }
        movementGoodsResolver.locate(draft, next);
        return !next.isAccepted() || !round.hasItemsOf(next);
    }

    /** Returns the entries that it has added to the draft. */
    private List<PlannedEntry> decide(MovementDraft draft, IndependentStepGroup round) {
        List<PlannedStep> steps = round.accepted();
        if (steps.isEmpty() || steps.getFirst().action() instanceof MovementAction.Unpredictable) {
            return List.of();
        }
        stepRuleEvaluator.judge(draft, round, steps.getFirst().step.act());
        steps.forEach(PlannedStep::shareRefusals);
        List<SelectionBrandShare> leaving = round.accepted().stream()
                .filter(PlannedStep::reportsOpenedUnits)
                .flatMap(one -> one.namedItems.stream())
                .toList();
        draft.openedUnits.addAll(new WholeUnitFinder(draft.goods, AuthorisableAct.SHIP, leaving).opened());
        List<PlannedEntry> entries = round.alike().stream()
                .flatMap(alike -> PlannedEntry.of(draft, alike).stream())
                .toList();
        draft.entries.addAll(entries);
        return entries;
    }

    /** Replaces the ids of units by the numbers on their labels, which users know. */
    private ValidatedSteps checked(MovementDraft draft) {
        if (draft.openedUnits.isEmpty() && draft.steps.stream().allMatch(PlannedStep::isAccepted)) {
            return new ValidatedSteps(draft, List.of());
        }
        return databases.readOnly(draft.self, () -> {
            Map<String, String> numbers = new HashMap<>(draft.labels);
            UnaryOperator<String> label = unit -> numbers.computeIfAbsent(
                    unit, id -> unitLabelRepository.sscc(id).orElse(id));
            draft.steps.forEach(one -> one.refusals.replaceAll(refusal -> labelled(refusal, label)));
            return new ValidatedSteps(
                    draft, draft.openedUnits.stream().map(label).toList());
        });
    }

    private static MovementRefusal labelled(MovementRefusal refusal, UnaryOperator<String> label) {
        MovementRefusal named = refusal.blocked()
                .filter(one -> one.why().namesUnit())
                .map(one -> one.about(label.apply(one.other())).refusal())
                .orElse(refusal);
        return named.blocked()
                .map(MovementObstacle::goods)
                .filter(goods -> !goods.isItems())
                .map(unit -> named.about(ItemRangeOrUnit.unit(label.apply(unit.unit()))))
                .orElse(named);
    }
}
