package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.movement.StaleRefusalChecker;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;

/** A lot is named later only for items that are released, and that would not leave a recalled lot by it. */
@ApplicationScoped
class LaterLotRule implements MovementRule {
    private final StaleRefusalChecker staleRefusalChecker;
    private final ShareRunQueries shareRunQueries;

    @Inject
    LaterLotRule(StaleRefusalChecker staleRefusalChecker, ShareRunQueries shareRunQueries) {
        this.staleRefusalChecker = staleRefusalChecker;
        this.shareRunQueries = shareRunQueries;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, Act act) {
        return procedure == Movement.Procedure.BRAND_ORDER && act == Act.RELEASE;
    }

    @Override
    public List<Refusal> refusals(OrganisationId self, Movement movement) {
        return BlockedGoods.refusals(staleRefusalChecker.confirmed(
                self,
                () -> Stream.concat(
                                blocked(BlockReason.NOT_RELEASED, shareRunQueries.notReleased(movement.shares())),
                                blocked(BlockReason.LOT_RECALLED, shareRunQueries.inRecalledLots(movement.shares())))
                        .toList()));
    }

    private static Stream<BlockedGoods> blocked(BlockReason reason, List<NamedGoods> goods) {
        return goods.stream().map(some -> BlockedGoods.of(reason, some, ""));
    }
}
