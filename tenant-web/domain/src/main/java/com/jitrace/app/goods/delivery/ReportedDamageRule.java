package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Pieces that were reported as damaged cannot be sold. */
@ApplicationScoped
class ReportedDamageRule implements MovementRule {
    private static final QueryCache.Query<Boolean> ANY_DAMAGE = new QueryCache.Query<>("delivery_report");
    private static final Sql HAS_OPEN_REPORT =
            Sql.of("SELECT EXISTS (SELECT 1 FROM delivery_report WHERE ended = '' AND kind = 'DAMAGED')");

    private final Databases databases;
    private final QueryCache cache;

    @Inject
    ReportedDamageRule(Databases databases, QueryCache cache) {
        this.cache = cache;
        this.databases = databases;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, Act act) {
        return act == Act.SELL;
    }

    @Override
    public List<Refusal> refusals(OrganisationId self, Movement movement) {
        return BlockedGoods.refusals(databases.read(
                self,
                session -> cache.get(session, ANY_DAMAGE, List.of(), () -> HAS_OPEN_REPORT.number(session) == 1)
                        ? DamagedPieces.among(session, movement.shares())
                        : List.of()));
    }
}
