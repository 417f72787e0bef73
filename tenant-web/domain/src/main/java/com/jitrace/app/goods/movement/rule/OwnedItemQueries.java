package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/** Finds items that a buyer has registered. Their status in the read model is "sold", but no shop can take them back until the owner gives them up. */
@Dependent
class OwnedItemQueries {

    private final MovementStepQueries movementStepQueries;

    @Inject
    OwnedItemQueries(MovementStepQueries movementStepQueries) {
        this.movementStepQueries = movementStepQueries;
    }

    List<MovementObstacle> among(List<SelectionBrandShare> shares) {
        return shares.stream()
                .flatMap(share -> share.items().stream())
                .flatMap(this::among)
                .toList();
    }

    private Stream<MovementObstacle> among(BatchItems some) {
        ItemStateRun.Span bounds = new ItemStateRun.Span(
                some.ranges().ranges().getFirst().first(), some.ranges().last());
        return movementStepQueries.ownedAmong(some.batch(), bounds).stream()
                .filter(some.ranges()::contains)
                .map(index -> MovementObstacle.of(
                        MovementRefusalReason.OWNED, ItemRangeOrUnit.items(some.batch(), index, index), ""));
    }
}
