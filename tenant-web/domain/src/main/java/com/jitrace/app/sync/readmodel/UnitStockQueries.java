package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
    public record Contents(int cases, Map<String, Long> items) {}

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

    public Contents contentsOf(String id) {
        List<String> within = new ArrayList<>(List.of(id));
        for (List<String> level = directlyInside(within).texts(session);
                !level.isEmpty();
                level = directlyInside(level).texts(session)) {
            within.addAll(level);
        }
        // a case whose items have left stays on its pallet in the record
        long cases = within.size() == 1 ? 0 : Sql.of("""
                SELECT COUNT(DISTINCT CASE ? WHEN a.inside THEN a.id WHEN b.inside THEN b.id WHEN c.inside THEN c.id END)
                FROM rm_run r JOIN rm_unit a ON a.id = r.unit LEFT JOIN rm_unit b ON b.id = a.inside LEFT JOIN rm_unit c ON c.id = b.inside
                WHERE r.unit IN (?)""", id, within).number(session);
        return new Contents(
                (int) cases,
                Sql.of(
                                "SELECT ref, SUM(?) FROM rm_run WHERE unit IN (?) GROUP BY ref",
                                ItemRunRepository.UNMARKED_ITEMS,
                                within)
                        .sums(session));
    }
}
