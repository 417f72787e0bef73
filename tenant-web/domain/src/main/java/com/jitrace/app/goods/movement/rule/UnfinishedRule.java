package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.movement.StaleRefusalChecker;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Keeps a brand's unfinished items from being shipped or sold, loose or packed. */
@ApplicationScoped
class UnfinishedRule implements MovementRule {
    private final StaleRefusalChecker staleRefusalChecker;
    private final UnfinishedGoods unfinished;

    @Inject
    UnfinishedRule(StaleRefusalChecker staleRefusalChecker, UnfinishedGoods unfinished) {
        this.staleRefusalChecker = staleRefusalChecker;
        this.unfinished = unfinished;
    }

    @Override
    public Stage stage() {
        return Stage.CUSTODY;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return procedure == Movement.Procedure.PLAIN
                && Set.of(AuthorisableAct.SHIP, AuthorisableAct.SELL).contains(act);
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        if (movement.shares().stream().noneMatch(SelectionBrandShare::own)) {
            return List.of();
        }
        return MovementObstacle.refusals(staleRefusalChecker.confirmed(self, () -> among(movement)));
    }

    private List<MovementObstacle> among(Movement movement) {
        Map<BatchRef, BitSet> named = new TreeMap<>();
        for (SelectionBrandShare share :
                movement.shares().stream().filter(SelectionBrandShare::own).toList()) {
            share.items()
                    .forEach(some -> some.ranges()
                            .ranges()
                            .forEach(range -> named.computeIfAbsent(new BatchRef(some.batch()), ref -> new BitSet())
                                    .set(range.first(), range.last() + 1)));
        }
        return named.entrySet().stream()
                .flatMap(batch -> unfinished
                        .among(
                                movement.act(),
                                batch.getKey(),
                                new IndexSpan(
                                        batch.getValue().nextSetBit(0),
                                        batch.getValue().length() - 1))
                        .entrySet()
                        .stream()
                        .filter(one -> batch.getValue().get(one.getKey()))
                        .map(one -> MovementObstacle.of(
                                one.getValue(), ItemRangeOrUnit.items(batch.getKey(), one.getKey(), one.getKey()), "")))
                .toList();
    }
}
