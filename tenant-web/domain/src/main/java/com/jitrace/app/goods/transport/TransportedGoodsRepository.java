package com.jitrace.app.goods.transport;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import com.jitrace.app.sync.readmodel.StockQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** The goods of a brand's transports, and the shipments that they come from, in the caller's transaction on its database. */
@Dependent
public class TransportedGoodsRepository {
    record Shipped(
            long leafIndex,
            String entry,
            PartyId author,
            PartyId toParty,
            long shippedAt,
            BatchRef ref,
            int firstIndex,
            int lastIndex,
            String viaUnit,
            boolean taken) {}

    record Moving(BatchRef ref, int firstIndex, int lastIndex, String addressee) {}

    private final Session session;

    @Inject
    TransportedGoodsRepository(Session session) {
        this.session = session;
    }

    /** Locks the shipments; false if another transport has taken one of them meanwhile. */
    boolean lockUntaken(List<ShipmentWithoutTransport> shipments) {
        return Sql.of(
                        "SELECT ref FROM transport_item WHERE leaf_index IN (?) FOR UPDATE",
                        shipments.stream().map(ShipmentWithoutTransport::id).toList())
                .texts(session)
                .isEmpty();
    }

    void add(String id, List<ShipmentWithoutTransport> shipments) {
        Sql.insert(
                session,
                "INSERT INTO transport_item (transport_id, leaf_index, ref, first_index, last_index, unit)",
                shipments.stream()
                        .flatMap(one -> one.goods().stream())
                        .map(some -> List.of(
                                id, some.leafIndex(), some.ref(), some.firstIndex(), some.lastIndex(), some.unit()))
                        .toList(),
                "");
    }

    List<TransportItems> items(String id) {
        return Sql.of("SELECT * FROM transport_item WHERE transport_id = ?", id).list(session, TransportItems.class);
    }

    List<String> carryingEntries(List<StoredEvent> entries, long now) {
        return Sql.of(
                        """
                        SELECT DISTINCT t.id FROM (?) e
                        JOIN transport_item i ON i.ref = e.ref AND i.first_index <= e.last_index AND i.last_index >= e.first_index
                        JOIN transport t ON t.id = i.transport_id WHERE t.ends_at > ? OR t.received_at = 0""",
                        StockQueries.itemsOfEntries(entries.stream()
                                .map(event ->
                                        event.as(EntryCertifiedEvent.class).entry())
                                .toList()),
                        now)
                .texts(session);
    }

    List<Shipped> shippedSince(long since, long lastLeaf, int rangesMax) {
        return Sql.of(
                        "SELECT s.*, EXISTS (SELECT 1 FROM transport_item i WHERE i.leaf_index = s.leaf_index) AS taken FROM (?) s"
                                + " WHERE s.leaf_index <= ? ORDER BY s.leaf_index DESC LIMIT ?",
                        StockQueries.shipmentsSince(since),
                        lastLeaf,
                        rangesMax)
                .list(session, Shipped.class);
    }

    List<Moving> runsOnTheWay(List<Shipped> rows) {
        return StockQueries.runsOnTheWay(
                        rows.stream().map(Shipped::ref).distinct().toList())
                .list(session, Moving.class);
    }
}
