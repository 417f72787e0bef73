package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.chain.entry.BatchItems;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Consecutive steps of one act that share no goods. None depends on another, so the rules are asked about them together. */
final class IndependentStepGroup {

    private final List<PlannedStep> steps = new ArrayList<>();
    private final ItemValueMap<Optional<PlannedStep>> byItem = new ItemValueMap<>(Optional.empty());
    private final Set<String> movedUnits = new HashSet<>();
    private final Set<String> targets = new HashSet<>();

    /** Whether the step's goods can be looked up before this round is decided. */
    boolean mayTake(PlannedStep next, MovementDraft draft) {
        return steps.isEmpty()
                || (steps.getFirst().step.act() == next.step.act()
                        && next.namedUnits.stream()
                                .flatMap(name -> draft.unitId(name).stream())
                                .noneMatch(targets::contains)
                        && next.targetName()
                                .flatMap(draft::unitId)
                                .filter(movedUnits::contains)
                                .isEmpty());
    }

    /** The first part of a divided step answers for all, so that they are decided in one round. */
    boolean hasItemsOf(PlannedStep next) {
        List<BatchItems> items = next.parts.size() > 1 && next.isFirstPart()
                ? next.parts.stream()
                        .flatMap(part -> SelectionBrandShare.itemsOf(part.namedItems).stream())
                        .toList()
                : next.items();
        return byItem.of(items).stream().anyMatch(part -> part.value().isPresent());
    }

    void add(PlannedStep next) {
        steps.add(next);
        byItem.change(next.items(), none -> Optional.of(next));
        next.goods.forEach(share -> share.unit().ifPresent(movedUnits::add));
        targets.add(next.target);
    }

    /** Those that nothing has refused so far. */
    List<PlannedStep> accepted() {
        return steps.stream().filter(PlannedStep::isAccepted).toList();
    }

    /** Gives each step its part of these items. */
    void forEachWith(ItemRangeOrUnit items, BiConsumer<PlannedStep, ItemRangeOrUnit> work) {
        byItem.of(items.ref(), items.first(), items.last())
                .forEach(part -> part.value()
                        .ifPresent(step ->
                                work.accept(step, ItemRangeOrUnit.items(part.ref(), part.first(), part.last()))));
    }

    /** The accepted steps that can share entries, but for their times. A lot belongs to one product. */
    Collection<List<PlannedStep>> alike() {
        return grouped(
                        accepted(),
                        one -> List.of(
                                one.action(),
                                one.step.where(),
                                one.step.values(),
                                one.lot().map(lot -> one.products())))
                .values();
    }

    /** In the order of each group's first member. */
    static <K, V> Map<K, List<V>> grouped(List<V> all, Function<V, K> key) {
        return all.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
    }
}
