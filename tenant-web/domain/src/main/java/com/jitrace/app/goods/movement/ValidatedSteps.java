package com.jitrace.app.goods.movement;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A list of steps that the rules were asked about. Only the check makes one, so a long list is recorded without asking them twice. */
public final class ValidatedSteps {

    /**
     * A step that cannot be recorded.
     *
     * @param ofTarget whether the first refusal is about the unit to pack or unpack
     * @param follows whether an earlier step of the list has any of its items
     */
    public record RefusedStep(MovementStep step, List<MovementRefusal> refusals, boolean ofTarget, boolean follows) {
        public MovementRefusal refusal() {
            return refusals.getFirst();
        }
    }

    private final OrganisationId organisation;
    private final List<MovementStep> accepted;
    private final List<RefusedStep> refused;
    private final Map<Integer, List<PackFinding>> findingsByRow = new TreeMap<>();
    private final List<PlannedEntry> entries;
    private final List<String> openedUnits;
    private final List<DomainEvent> newsForBrands;
    private final int items;

    ValidatedSteps(MovementDraft draft, List<String> openedUnits) {
        this(draft.self, draft.steps, draft.entries, openedUnits);
    }

    /** One accepted step of the draft, with entries of its own. */
    ValidatedSteps(MovementDraft draft, PlannedStep one) {
        this(draft.self, List.of(one), PlannedEntry.of(draft, List.of(one)), List.of());
    }

    private ValidatedSteps(
            OrganisationId organisation,
            List<PlannedStep> steps,
            List<PlannedEntry> entries,
            List<String> openedUnits) {
        List<PlannedStep> good = steps.stream().filter(PlannedStep::isAccepted).toList();
        this.organisation = organisation;
        this.accepted = good.stream()
                .filter(PlannedStep::isFirstPart)
                .map(one -> one.step)
                .toList();
        this.refused = steps.stream()
                .filter(one -> !one.isAccepted() && one.isFirstPart())
                .map(one -> new RefusedStep(one.step, List.copyOf(one.refusals), one.targetRefused, one.follows))
                .toList();
        this.entries = entries;
        this.newsForBrands = Stream.<DomainEvent>concat(
                        PlannedStepStops.eventsOf(good).stream(), SoldOutsideTerritoryEvent.of(good).stream())
                .toList();
        this.openedUnits = openedUnits;
        this.items = ItemListJoiner.count(ItemListJoiner.joined(good.stream().flatMap(one -> one.items().stream())));
        IndependentStepGroup.grouped(
                        good.stream().filter(one -> !one.findings.isEmpty()).toList(), one -> one.step.row())
                .forEach((row, ofRow) -> findingsByRow.put(
                        row, MovementRuleResult.gravest(ofRow.stream().flatMap(one -> one.findings.stream()))));
    }

    public List<MovementStep> accepted() {
        return accepted;
    }

    /** In the order of the list. */
    public List<RefusedStep> refused() {
        return refused;
    }

    /** The first refused step of each row. */
    public Map<Integer, RefusedStep> refusals() {
        return refused.stream()
                .collect(Collectors.toMap(one -> one.step().row(), one -> one, (first, later) -> first, TreeMap::new));
    }

    /** The packs' warnings and notes about the accepted steps. */
    public Map<Integer, List<PackFinding>> findingsByRow() {
        return Collections.unmodifiableMap(findingsByRow);
    }

    /** The gravest of them, each once. */
    public List<PackFinding> findings() {
        return MovementRuleResult.gravest(findingsByRow.values().stream().flatMap(List::stream));
    }

    /** The labels of the units out of which the accepted steps ship or sell only some items. */
    public List<String> openedUnits() {
        return openedUnits;
    }

    /** Of the accepted steps, each counted once. */
    int items() {
        return items;
    }

    /** About sales of stopped goods, and sales outside a territory. */
    List<DomainEvent> newsForBrands() {
        return newsForBrands;
    }

    List<PlannedEntry> entries() {
        return entries;
    }

    OrganisationId organisation() {
        return organisation;
    }
}
