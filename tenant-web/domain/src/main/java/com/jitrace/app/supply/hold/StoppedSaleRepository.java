package com.jitrace.app.supply.hold;

import com.jitrace.app.goods.movement.StoppedSale;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The sales that were reported while their goods were stopped, in the open database of their brand. */
@Dependent
public class StoppedSaleRepository {
    private static final String COLUMNS = "ref, first_index, last_index, reason, seller, sold_on, region, city";

    private final Session session;

    @Inject
    StoppedSaleRepository(Session session) {
        this.session = session;
    }

    /** A sale that is stored already stays as it is. */
    public void store(StoppedSale sale, long reportedAt) {
        Sql.of(
                        "INSERT INTO stopped_sale (" + COLUMNS
                                + ", reported_at) VALUES (?) ON DUPLICATE KEY UPDATE ref = ref",
                        List.of(
                                sale.ref(),
                                sale.firstIndex(),
                                sale.lastIndex(),
                                sale.reason(),
                                sale.seller(),
                                sale.soldOn(),
                                sale.region(),
                                sale.city(),
                                reportedAt))
                .execute(session);
    }

    public List<StoppedSale> of(PartyId seller, BatchRef ref) {
        return newestFirst(Sql.of("ref = ? AND seller = ?", ref, seller));
    }

    /** Those that are not on the chain. */
    public List<StoppedSale> ofRecalledGoods() {
        return newestFirst(Sql.of("reason = ?", MovementRefusalReason.RECALLED.name()));
    }

    private List<StoppedSale> newestFirst(Sql condition) {
        return Sql.of(
                        "SELECT " + COLUMNS
                                + " FROM stopped_sale WHERE ? ORDER BY sold_on DESC, ref, first_index, last_index",
                        condition)
                .list(session, StoppedSale.class);
    }
}
