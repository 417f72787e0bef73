package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.movement.ValidatedSteps;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Lines commission each item in an event of its own. The rules judge such events much faster as one step. */
final class ReleaseEventJoiner {
    private final List<MovementStep> steps = new ArrayList<>();
    private final Set<IssuedItem> items = new LinkedHashSet<>();

    private ReleaseEventJoiner() {}

    /** Refusals and findings must name their event, so the steps are checked one by one if there are any. */
    static ValidatedSteps check(List<MovementStep> single, Function<List<MovementStep>, ValidatedSteps> rules) {
        ReleaseEventJoiner joined = new ReleaseEventJoiner();
        single.forEach(joined::add);
        joined.closeLast();
        ValidatedSteps checked = rules.apply(joined.steps);
        return joined.steps.size() == single.size()
                        || (checked.refused().isEmpty()
                                && checked.findingsByRow().isEmpty())
                ? checked
                : rules.apply(single);
    }

    private void add(MovementStep step) {
        List<IssuedItem> released = step.act() == AuthorisableAct.RELEASE
                        && step.goods() instanceof GoodsSelection.Found found
                        && found.units().isEmpty()
                ? found.items()
                : List.of();
        if (items.isEmpty() || released.isEmpty() || !continuesLast(step, released)) {
            closeLast();
            steps.add(step);
        }
        items.addAll(released);
    }

    private boolean continuesLast(MovementStep step, List<IssuedItem> released) {
        MovementStep last = steps.getLast();
        ProductId product = items.iterator().next().productId();
        return step.action().equals(last.action())
                && step.where().equals(last.where())
                && step.at().equals(last.at())
                && step.values().equals(last.values())
                && released.stream().allMatch(item -> item.productId().equals(product) && !items.contains(item));
    }

    private void closeLast() {
        if (!items.isEmpty()) {
            MovementStep last = steps.removeLast();
            steps.add(new MovementStep(
                    last.row(),
                    last.action(),
                    new GoodsSelection.Found(List.copyOf(items), List.of()),
                    last.where(),
                    last.at(),
                    last.values()));
            items.clear();
        }
    }
}
