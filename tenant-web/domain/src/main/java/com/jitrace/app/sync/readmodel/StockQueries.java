package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import org.hibernate.Session;

/** SQL about the sums of goods and their shipments, for packages that join them with tables of their own. */
@Dependent
public class StockQueries {

    private final Session session;

    @Inject
    StockQueries(Session session) {
        this.session = session;
    }

    /** The condition that the party in this column has held goods by a receipt or release of its own. Sold goods say nothing: they also name silent dealers. */
    public static Sql hasHeldGoods(String partyColumn) {
        return Sql.of("""
                (EXISTS (SELECT 1 FROM rm_holding held WHERE held.addressee = '' AND held.custodian = @ AND held.status <> 'sold')
                  OR EXISTS (SELECT 1 FROM rm_shipment sent WHERE sent.custodian = @)
                  OR EXISTS (SELECT 1 FROM rm_shipment got WHERE got.addressee = @ AND got.arrived_at > 0))""".replace("@", partyColumn));
    }

    /**
     * The rows {@code ref, custodian, addressee, place, items} of a brand's own goods that were shipped to a party and not received.
     *
     * @param ref a batch, or "" for all
     */
    public static Sql onTheWayTo(PartyId party, BatchRef ref) {
        return Sql.of(
                "SELECT ref, custodian, addressee, place, items FROM rm_holding WHERE ?",
                Sql.of("addressee = ? AND product_id <> ''", party).andIf(!ref.isEmpty(), "ref = ?", ref));
    }

    /** The parties to which goods are on their way, for {@code IN (?)}. */
    public static Sql addressees() {
        return Sql.of("SELECT addressee FROM (SELECT DISTINCT addressee FROM rm_holding) addressees");
    }

    /** The rows {@code to_party, regions} of all authorisations, also of those that have ended. */
    public static Sql territories() {
        return Sql.of("SELECT to_party, regions FROM rm_authorisation");
    }

    /** The rows {@code to_party, entry, shipped_at, items} of some lots' shipments, without those that were taken back. */
    public static Sql shipmentsOfLots(List<String> lots) {
        return Sql.of("""
                SELECT e.to_party, e.entry, MIN(IF(e.captured_at > 0, e.captured_at, e.block_time)) AS shipped_at,
                  SUM(LEAST(e.last_index, r.last_index) - GREATEST(e.first_index, r.first_index) + 1) AS items
                FROM rm_run r JOIN rm_event e ON e.ref = r.ref AND e.act = 'ship' AND e.first_index <= r.last_index AND e.last_index >= r.first_index
                WHERE r.lot IN (?) AND (e.from_party = '' OR e.to_party <> e.author) AND NOT 'correct' <=> (SELECT n.act FROM rm_event n WHERE n.ref = e.ref AND n.act IN ('ship', 'receive', 'correct')
                  AND e.first_index BETWEEN n.first_index AND n.last_index AND n.leaf_index > e.leaf_index ORDER BY n.leaf_index LIMIT 1)
                GROUP BY e.to_party, e.entry""", lots);
    }

    /**
     * The rows {@code ref, first_index, last_index, places, holder} of what parties have received, shipped or sold of some items.
     *
     * @param items rows with {@code ref, first_index, last_index}, and the time {@code since} when steps count
     */
    public static Sql handledAmong(Sql items) {
        return Sql.of("""
                SELECT e.ref, GREATEST(e.first_index, i.first_index) AS first_index, LEAST(e.last_index, i.last_index) AS last_index,
                  e.region AS places, e.author AS holder
                FROM (?) i JOIN rm_event e ON e.ref = i.ref AND e.act IN ('receive', 'ship', 'sell')
                  AND e.first_index <= i.last_index AND e.last_index >= i.first_index AND e.block_time > i.since""", items);
    }

    /**
     * The rows {@code cause, ref, first_index, last_index, places, holder} of the sales of some items. The holder is their seller.
     *
     * @param items rows with {@code cause, ref, first_index, last_index}, and the time {@code since} when sales count
     */
    public static Sql soldAmong(Sql items) {
        return Sql.of("""
                SELECT i.cause, e.ref, GREATEST(e.first_index, i.first_index) AS first_index, LEAST(e.last_index, i.last_index) AS last_index,
                  e.region AS places, ? AS holder
                FROM (?) i JOIN rm_event e ON e.ref = i.ref AND e.act = 'sell'
                  AND e.first_index <= i.last_index AND e.last_index >= i.first_index AND e.block_time > i.since""", Sql.of(ReturnByNonSellerQueries.SELLER), items);
    }

    /**
     * The rows {@code leaf_index, entry, author, to_party, shipped_at, ref, first_index, last_index, via_unit} of a brand's recent shipments from batches
     * of which some items are still on their way to that party. A gate keeps parts out of the stock by a shipment to itself, which is left out.
     */
    public static Sql shipmentsSince(long blockTime) {
        return Sql.of("""
                SELECT e.leaf_index, e.entry, e.author, e.to_party, IF(e.captured_at > 0, e.captured_at, e.block_time) AS shipped_at,
                  e.ref, e.first_index, e.last_index, e.via_unit
                FROM (SELECT DISTINCT ref, addressee FROM rm_holding WHERE addressee <> '' AND product_id <> '') h
                JOIN rm_event e ON e.ref = h.ref AND e.act = 'ship' AND e.to_party = h.addressee
                WHERE e.block_time > ? AND (e.author <> e.to_party
                  OR NOT EXISTS (SELECT 1 FROM rm_event r WHERE r.leaf_index = e.leaf_index - 1 AND r.act = 'receive'))""", blockTime);
    }

    /** The rows {@code ref, first_index, last_index, addressee} of these batches' items that are on their way. */
    public static Sql runsOnTheWay(Collection<BatchRef> refs) {
        return Sql.of(
                "SELECT ref, first_index, last_index, addressee FROM rm_run WHERE ref IN (?) AND addressee <> ''",
                refs);
    }

    /** The rows {@code ref, first_index, last_index} of the items that these entries are about. */
    public static Sql itemsOfEntries(Collection<String> entries) {
        return Sql.of("SELECT ref, first_index, last_index FROM rm_event WHERE entry IN (?)", entries);
    }

    /** The rows {@code ref, product_id, leaf_index} of a brand's own batches. */
    public static Sql productsOfBatches() {
        return Sql.of("SELECT ref, product_id, leaf_index FROM rm_batch");
    }

    /** The last time up to this one at which goods became due; 0 if none did. */
    public long lastDue(long now) {
        return Sql.of("SELECT MAX(due) FROM rm_holding WHERE due <= ?", now).number(session);
    }

    public long itemsInTrade() {
        return Sql.of("SELECT SUM(items) FROM rm_holding WHERE product_id <> '' AND status IN ('released', 'sold')")
                .number(session);
    }
}
