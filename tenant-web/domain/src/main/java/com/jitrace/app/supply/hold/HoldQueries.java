package com.jitrace.app.supply.hold;

import com.jitrace.app.goods.lot.ProductionLot;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class HoldQueries {

    private final Session session;

    @Inject
    HoldQueries(Session session) {
        this.session = session;
    }

    Optional<ProductionLot> findProductionLot(String id) {
        return Optional.ofNullable(session.find(ProductionLot.class, id));
    }
}
