package com.jitrace.app.supply.receiving;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.hold.PartHold;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** The samples of lots, in the open database. A caller that changes one holds the lock of all gates. */
@Dependent
class LotInspectionRepository {
    private final Session session;

    @Inject
    LotInspectionRepository(Session session) {
        this.session = session;
    }

    Optional<LotInspection> find(LotInspection.Id id) {
        return Optional.ofNullable(session.find(LotInspection.class, id));
    }

    /** Whether the part number has its own sampling plan, or a lot of it was ever measured. If not, a scan needs no further query about lots. */
    boolean isInspectedByLot(ProductId product) {
        return Sql.of(
                                "SELECT EXISTS (SELECT 1 FROM part_sampling_plan WHERE product_id = ?) OR EXISTS (SELECT 1 FROM receiving_lot WHERE product_id = ?)",
                                product,
                                product)
                        .number(session)
                > 0;
    }

    LotInspection findOrBegin(LotInspection.Id id) {
        return find(id).orElseGet(() -> {
            LotInspection begun = new LotInspection(id);
            session.persist(begun);
            return begun;
        });
    }

    /** The lot whose failed sample placed this hold. */
    Optional<LotInspection> stoppedBy(PartHold hold) {
        return session.createQuery("from LotInspection l where l.holdCause = :cause", LotInspection.class)
                .setParameter("cause", hold.placedBy())
                .uniqueResultOptional();
    }
}
