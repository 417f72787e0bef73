package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.movement.StaleRefusalChecker;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/** A lot is named later only for items that are released, and that would not leave a recalled or held lot by it. */
@ApplicationScoped
class LaterLotRule implements MovementRule {
    private final StaleRefusalChecker staleRefusalChecker;
    private final MovementItemRunQueries movementItemRunQueries;

    @Inject
    LaterLotRule(StaleRefusalChecker staleRefusalChecker, MovementItemRunQueries movementItemRunQueries) {
        this.staleRefusalChecker = staleRefusalChecker;
        this.movementItemRunQueries = movementItemRunQueries;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return procedure == Movement.Procedure.BRAND_ORDER && act == AuthorisableAct.RELEASE;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return MovementObstacle.refusals(staleRefusalChecker.confirmed(
                self,
                () -> Stream.of(
                                blocked(
                                        MovementRefusalReason.NOT_RELEASED,
                                        movementItemRunQueries.notReleased(movement.shares())),
                                blocked(
                                        MovementRefusalReason.LOT_RECALLED,
                                        movementItemRunQueries.inRecalledLots(movement.shares())),
                                blocked(
                                        MovementRefusalReason.LOT_HELD,
                                        movementItemRunQueries.inHeldLots(movement.shares())))
                        .flatMap(obstacles -> obstacles)
                        .toList()));
    }

    private static Stream<MovementObstacle> blocked(MovementRefusalReason reason, List<ItemRangeOrUnit> goods) {
        return goods.stream().map(some -> MovementObstacle.of(reason, some, ""));
    }
}
