package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import org.hibernate.Session;

/** Says where goods are now, in the open database. */
@Dependent
public class WhereaboutsQueries {

    /** Released items of a batch that have the same custodian, addressee and place. */
    public record Holding(BatchRef ref, int items, PartyId custodian, PartyId addressee, String place) {}

    /** Numbers of items, as one party sees them. */
    public record Counts(long coming, long inStock, long consumed, long destroyed) {}

    private final Session session;

    @Inject
    WhereaboutsQueries(Session session) {
        this.session = session;
    }

    /** @param wanted a condition on {@code product_id, custodian, addressee} */
    public List<Holding> releasedHoldings(Sql wanted, int rowsMax) {
        return Sql.of(
                        "SELECT ref, items, custodian, addressee, place FROM rm_holding WHERE status = 'released' AND items > 0 AND ? ORDER BY ref, custodian, addressee, place LIMIT ?",
                        wanted,
                        rowsMax)
                .list(session, Holding.class);
    }

    public Counts countFor(PartyId party, List<BatchRef> refs) {
        Map<String, Long> places = Sql.of("""
                SELECT CASE WHEN status = 'released' AND addressee = ? THEN 'coming'
                  WHEN status = 'released' AND custodian = ? AND addressee = '' THEN 'here' ELSE status END AS place_of, SUM(items)
                FROM rm_holding WHERE ref IN (?) GROUP BY place_of""", party, party, refs).sums(session);
        return new Counts(
                places.getOrDefault("coming", 0L),
                places.getOrDefault("here", 0L),
                places.getOrDefault(ItemState.CONSUMED, 0L),
                places.getOrDefault(ItemState.DESTROYED, 0L));
    }

    /** A subquery for the runs of released items that these parties hold in units, with the columns {@code unit, ref, first_index}. */
    public static Sql packedRunsOf(List<PartyId> parties) {
        return Sql.of(
                "SELECT unit, ref, first_index FROM rm_run WHERE custodian IN (?) AND unit <> '' AND status = 'released'",
                parties);
    }

    /** A subquery for the units directly inside a unit, with the column {@code id}. */
    public static Sql unitsInside(String unit) {
        return Sql.of("SELECT id FROM rm_unit WHERE inside = ?", unit);
    }

    /**
     * A join that gives the item in these columns its run {@code r}, with the columns {@code status, custodian, addressee}. It may drop sold items.
     */
    public static Sql joinRunOf(String refColumn, String indexColumn) {
        return Sql.of("""
                JOIN rm_run r ON r.ref = %1$s AND r.first_index = (
                  SELECT f.first_index FROM rm_run f WHERE f.ref = %1$s AND f.first_index <= %2$s
                  ORDER BY f.first_index DESC LIMIT 1) AND ?""".formatted(refColumn, indexColumn), ItemRunRepository.isUnmarked(indexColumn));
    }
}
