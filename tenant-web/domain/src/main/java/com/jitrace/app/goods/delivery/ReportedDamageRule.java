package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRule;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.chain.entry.Act;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Pieces that were reported as damaged cannot be sold. */
@ApplicationScoped
class ReportedDamageRule implements MovementRule {
    private static final QueryCache.Query<Boolean> ANY_DAMAGE = new QueryCache.Query<>("delivery_report");

    private final Databases databases;
    private final QueryCache cache;
    private final DamagedPieces damagedPieces;
    private final DeliveryReportRepository deliveryReportRepository;

    @Inject
    ReportedDamageRule(
            Databases databases,
            QueryCache cache,
            DamagedPieces damagedPieces,
            DeliveryReportRepository deliveryReportRepository) {
        this.cache = cache;
        this.databases = databases;
        this.damagedPieces = damagedPieces;
        this.deliveryReportRepository = deliveryReportRepository;
    }

    @Override
    public boolean appliesTo(Movement.Procedure procedure, Act act) {
        return act == Act.SELL;
    }

    @Override
    public List<Refusal> refusals(OrganisationId self, Movement movement) {
        return BlockedGoods.refusals(databases.readOnly(
                self,
                () -> cache.get(ANY_DAMAGE, List.of(), () -> deliveryReportRepository.hasOpenReport())
                        ? damagedPieces.among(movement.shares())
                        : List.of()));
    }
}
