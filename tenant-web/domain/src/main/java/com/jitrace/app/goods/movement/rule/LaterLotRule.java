package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.movement.StaleRefusalChecker;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementBlockReason;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisedAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/** A lot is named later only for items that are released, and that would not leave a recalled lot by it. */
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
    public boolean appliesTo(Movement.Procedure procedure, AuthorisedAct act) {
        return procedure == Movement.Procedure.BRAND_ORDER && act == AuthorisedAct.RELEASE;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return BlockedGoods.refusals(staleRefusalChecker.confirmed(
                self,
                () -> Stream.concat(
                                blocked(
                                        MovementBlockReason.NOT_RELEASED,
                                        movementItemRunQueries.notReleased(movement.shares())),
                                blocked(
                                        MovementBlockReason.LOT_RECALLED,
                                        movementItemRunQueries.inRecalledLots(movement.shares())))
                        .toList()));
    }

    private static Stream<BlockedGoods> blocked(MovementBlockReason reason, List<ItemRangeOrUnit> goods) {
        return goods.stream().map(some -> BlockedGoods.of(reason, some, ""));
    }
}
