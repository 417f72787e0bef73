package com.jitrace.app.goods.delivery;

import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code discrepancy} in the open database. */
@Dependent
class DeliveryDiscrepancyRepository {

    private final Session session;

    @Inject
    DeliveryDiscrepancyRepository(Session session) {
        this.session = session;
    }

    void insert(DeliveryDiscrepancy discrepancy) {
        session.persist(discrepancy);
    }

    List<DeliveryDiscrepancy> list(int offset, int rowsMax) {
        return session.createQuery(
                        "from DeliveryDiscrepancy d order by d.createdAt desc, d.id", DeliveryDiscrepancy.class)
                .setFirstResult(offset)
                .setMaxResults(rowsMax)
                .list();
    }
}
