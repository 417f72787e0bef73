package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.movement.FreshReads;
import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;
import org.hibernate.Session;

/** A lot is named later only for items that are released, and that would not leave a recalled lot by it. */
@ApplicationScoped
class LaterLotRule implements MovementRule {
    private final FreshReads reads;

    @Inject
    LaterLotRule(FreshReads reads) {
        this.reads = reads;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, Act act) {
        return procedure == Movement.Procedure.BRAND_ORDER && act == Act.RELEASE;
    }

    @Override
    public List<Refusal> refusals(OrganisationId self, Movement movement) {
        return BlockedGoods.refusals(reads.confirmed(
                self,
                session -> Stream.concat(
                                blocked(session, movement, BlockReason.NOT_RELEASED, "r.status = 'issued'"),
                                blocked(
                                        session,
                                        movement,
                                        BlockReason.LOT_RECALLED,
                                        "r.lot IN (SELECT target FROM rm_recall WHERE scope = 'lot' AND lifted_at = 0)"))
                        .toList()));
    }

    private static Stream<BlockedGoods> blocked(Session session, Movement movement, BlockReason why, String condition) {
        return ShareRunQueries.where(session, movement.shares(), Sql.of(condition)).stream()
                .map(goods -> BlockedGoods.of(why, goods, ""));
    }
}
