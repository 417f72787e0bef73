package com.jitrace.app.goods.arrival;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.DeliveryStateQueries;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.StockQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Stores and finds the deliveries that a brand has confirmed, in the caller's transaction on its database. */
@ApplicationScoped
public class DeliveryConfirmationRepository {
    private static final QueryCache.Query<Long> LAST = new QueryCache.Query<>(DeliveryStateQueries.CONFIRMATIONS);

    private final QueryCache cache;
    private final Session session;

    @Inject
    DeliveryConfirmationRepository(QueryCache cache, Session session) {
        this.cache = cache;
        this.session = session;
    }

    /** When it last confirmed goods of a batch that are on this way, in milliseconds since 1970; 0 if never. */
    public long confirmedAt(BatchRef ref, ItemState.Custody way) {
        return cache.get(
                LAST,
                List.of(ref, way),
                () -> Sql.of(
                                "SELECT MAX(confirmed_at) FROM delivery_confirmation WHERE addressee = ? AND ref = ? AND custodian = ? AND place = ?",
                                way.addressee(),
                                ref,
                                way.custodian(),
                                way.place())
                        .number(session));
    }

    /** @param ref a batch, or "" for all */
    long itemsOnTheWay(PartyId party, BatchRef ref) {
        return Sql.of("SELECT SUM(items) FROM (?) g", StockQueries.onTheWayTo(party, ref))
                .number(session);
    }

    /** Confirms the goods that {@link #itemsOnTheWay} counts. */
    void confirm(PartyId party, BatchRef ref, long now) {
        Sql.of(
                        "REPLACE INTO delivery_confirmation (ref, custodian, addressee, place, items, confirmed_at) SELECT g.*, ? FROM (?) g",
                        now,
                        StockQueries.onTheWayTo(party, ref))
                .execute(session);
    }
}
