package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.movement.ValidatedSteps;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps of a line: one for each lot, case, and case on a pallet. Only a step that is refused is divided into its items, to find their rows. */
record PackingLineSteps(List<PackedItem> items, Map<Code, IssuedItem> own, Optional<PlaceInput> where) {

    /** Each refused step of the result is about one row. */
    ValidatedSteps check(Function<List<MovementStep>, ValidatedSteps> rules) {
        List<MovementStep> steps = coarse();
        while (true) {
            ValidatedSteps checked = rules.apply(steps);
            Set<MovementStep> refused = checked.refused().stream()
                    .map(ValidatedSteps.RefusedStep::step)
                    .filter(step -> itemsOf(step).size() > 1)
                    .collect(Collectors.toSet());
            if (refused.isEmpty()) {
                return checked;
            }
            // cases are refused because their lot is, so lots are divided first
            if (refused.stream().anyMatch(step -> step.act() == AuthorisableAct.RELEASE)) {
                refused.removeIf(step -> step.act() != AuthorisableAct.RELEASE);
            }
            Map<Code, Integer> lines = items.stream().collect(Collectors.toMap(PackedItem::code, PackedItem::line));
            steps = steps.stream()
                    .flatMap(step -> !refused.contains(step)
                            ? Stream.of(step)
                            : itemsOf(step).stream()
                                    .map(item -> new MovementStep(
                                            Objects.requireNonNull(lines.get(item.code())),
                                            step.action(),
                                            GoodsSelection.Found.of(item),
                                            where)))
                    .toList();
        }
    }

    private List<MovementStep> coarse() {
        List<MovementStep> steps = new ArrayList<>();
        grouped(item -> List.of(issued(item).productId(), item.release()))
                .forEach(lot -> steps.add(step(lot.getFirst().release(), lot)));
        Collection<List<PackedItem>> cases = grouped(PackedItem::inCase);
        cases.forEach(inCase -> steps.add(
                step(MovementAction.Pack.into(inCase.getFirst().inCase().value()), inCase)));
        cases.stream()
                .map(List::getFirst)
                .forEach(first -> first.pallet()
                        .ifPresent(pallet -> steps.add(onPallet(first.line(), first.inCase(), pallet, where))));
        return steps;
    }

    static MovementStep onPallet(int row, UnitNumber inCase, UnitNumber pallet, Optional<PlaceInput> where) {
        return new MovementStep(
                row, MovementAction.Pack.into(pallet.value()), GoodsSelection.Found.ofUnit(inCase.value()), where);
    }

    private Collection<List<PackedItem>> grouped(Function<PackedItem, Object> key) {
        return items.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private MovementStep step(MovementAction action, List<PackedItem> some) {
        return new MovementStep(
                some.getFirst().line(),
                action,
                new GoodsSelection.Found(some.stream().map(this::issued).toList(), List.of()),
                where);
    }

    private IssuedItem issued(PackedItem item) {
        return Objects.requireNonNull(own.get(item.code()));
    }

    private static List<IssuedItem> itemsOf(MovementStep step) {
        return ((GoodsSelection.Found) step.goods()).items();
    }
}
