package com.jitrace.app.goods.delivery;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemState;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Says which of an organisation's goods a receiver has reported missing, in the caller's transaction. */
@Dependent
public class MissingGoodsQueries {

    private final Session session;

    @Inject
    MissingGoodsQueries(Session session) {
        this.session = session;
    }

    /** Whether an open report names the item, and the record does not show that it has turned up. */
    public boolean contains(BatchRef ref, int index, ItemState state) {
        return state.status().equals(ItemState.RELEASED)
                && session
                        .createQuery(
                                "from DamagedOrMissingGoodsReport d where d.ref = :ref and d.firstIndex <= :index and d.lastIndex >= :index"
                                        + " and d.ended = '' and d.kind = 'MISSING'",
                                DamagedOrMissingGoodsReport.class)
                        .setParameter("ref", Sql.ascii(ref))
                        .setParameter("index", index)
                        .list()
                        .stream()
                        .anyMatch(report ->
                                ReportedPieceState.of(report.subject(), state).isOpen());
    }
}
