package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Finds the cases and pallets that parties have or expect, and sums up what is in them. */
@Dependent
public class UnitStockQueries {
    /**
     * What is in a unit.
     *
     * @param cases the number of units directly inside that have items
     * @param items inside at any depth, by batch
     */
    public record Contents(int cases, Map<String, Long> items) {
        public static final Contents NONE = new Contents(0, Map.of());
    }

    /** @param direct the unit directly inside the asked one that holds the items, or the asked one itself */
    private record ItemsInside(String asked, String direct, String ref, long items) {}

    private final Session session;

    @Inject
    UnitStockQueries(Session session) {
        this.session = session;
    }

    /** The rows {@code id, custodian, addressee, place, last_leaf} of the outermost units that these parties have, expect or have sent, unless empty. */
    public static Sql outermostOf(List<PartyId> parties) {
        return Sql.of(
                "SELECT o.id, o.custodian, o.addressee, o.place, o.last_leaf FROM rm_unit o WHERE o.inside = '' AND (o.custodian IN (?) OR o.addressee IN (?))"
                        + " AND (EXISTS (SELECT 1 FROM rm_run r WHERE r.unit = o.id) OR EXISTS (SELECT 1 FROM rm_unit i WHERE i.inside = o.id))",
                parties,
                parties);
    }

    /** The rows {@code id, custodian, addressee, place} of these units. */
    public static Sql custodyOf(List<String> ids) {
        return Sql.of("SELECT id, custodian, addressee, place FROM rm_unit WHERE id IN (?)", ids);
    }

    /** The units directly inside these, as rows with the column {@code id}. */
    public static Sql directlyInside(List<String> ids) {
        return Sql.of("SELECT id FROM rm_unit WHERE inside IN (?)", ids);
    }

    /** The units that directly contain items of a batch, as rows with the column {@code id}. */
    public static Sql withItemsOf(BatchRef ref) {
        return Sql.of("SELECT id FROM rm_unit WHERE id IN (SELECT r.unit FROM rm_run r WHERE r.ref = ?)", ref);
    }

    /** The rows {@code ref, custodian, addressee, place, status, outermost} of the packed runs of these batches that are on their way to these parties. */
    public static Sql packedOnTheWay(List<PartyId> parties, List<BatchRef> refs) {
        // the chain nests units four deep at most
        return Sql.of("""
                SELECT r.ref, r.custodian, r.addressee, r.place, r.status, COALESCE(d.id, c.id, b.id, a.id) AS outermost
                FROM rm_run r JOIN rm_unit a ON a.id = r.unit LEFT JOIN rm_unit b ON b.id = a.inside LEFT JOIN rm_unit c ON c.id = b.inside
                LEFT JOIN rm_unit d ON d.id = c.inside WHERE r.addressee IN (?) AND r.ref IN (?)""", parties, refs);
    }

    /** By the id of each of these units that has items. */
    public Map<String, Contents> contentsOf(List<String> ids) {
        return Sql.of("""
                WITH RECURSIVE nested (asked, direct, id) AS (
                  SELECT id, id, id FROM rm_unit WHERE id IN (?)
                  UNION ALL SELECT n.asked, IF(n.id = n.asked, u.id, n.direct), u.id FROM nested n JOIN rm_unit u ON u.inside = n.id)
                SELECT n.asked, n.direct, r.ref, SUM(?) AS items FROM nested n STRAIGHT_JOIN rm_run r ON r.unit = n.id
                GROUP BY n.asked, n.direct, r.ref""", ids, ItemRunRepository.UNMARKED_ITEMS).list(session, ItemsInside.class).stream()
                .collect(Collectors.groupingBy(
                        ItemsInside::asked, Collectors.collectingAndThen(Collectors.toList(), UnitStockQueries::sum)));
    }

    /** A case whose items have left stays on its pallet in the record, but has no row here. */
    private static Contents sum(List<ItemsInside> rows) {
        long cases = rows.stream()
                .filter(row -> !row.direct().equals(row.asked()))
                .map(ItemsInside::direct)
                .distinct()
                .count();
        return new Contents(
                (int) cases,
                rows.stream()
                        .collect(Collectors.groupingBy(
                                ItemsInside::ref, TreeMap::new, Collectors.summingLong(ItemsInside::items))));
    }
}
