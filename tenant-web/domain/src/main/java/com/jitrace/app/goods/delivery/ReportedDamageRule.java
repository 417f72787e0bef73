package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Pieces that were reported as damaged cannot be sold. */
@ApplicationScoped
class ReportedDamageRule implements MovementRule {
    private static final QueryCache.Query<Boolean> ANY_DAMAGE = new QueryCache.Query<>("delivery_report");

    private final Databases databases;
    private final QueryCache cache;
    private final DamagedPieceFinder damagedPieceFinder;
    private final DeliveryReportRepository deliveryReportRepository;

    @Inject
    ReportedDamageRule(
            Databases databases,
            QueryCache cache,
            DamagedPieceFinder damagedPieceFinder,
            DeliveryReportRepository deliveryReportRepository) {
        this.cache = cache;
        this.databases = databases;
        this.damagedPieceFinder = damagedPieceFinder;
        this.deliveryReportRepository = deliveryReportRepository;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, AuthorisableAct act) {
        return act == AuthorisableAct.SELL;
    }

    @Override
    public List<MovementRefusal> refusals(OrganisationId self, Movement movement) {
        return MovementObstacle.refusals(databases.readOnly(
                self,
                () -> cache.get(ANY_DAMAGE, List.of(), deliveryReportRepository::hasOpenReport)
                        ? damagedPieceFinder.among(movement.shares())
                        : List.of()));
    }
}
