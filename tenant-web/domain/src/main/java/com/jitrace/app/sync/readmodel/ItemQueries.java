package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.List;
import org.hibernate.Session;

/** Finds and counts items by their lot, unit and addressee. */
@Dependent
public class ItemQueries {

    private final Session session;

    @Inject
    ItemQueries(Session session) {
        this.session = session;
    }

    /** The condition for its row; for items that are not sold it finds their runs too. */
    public static Sql condition(GoodsSumKey group) {
        return Sql.of(
                "ref = ? AND custodian = ? AND addressee = ? AND place = ? AND status = ?",
                group.ref(),
                group.custodian(),
                group.addressee(),
                group.place(),
                group.status());
    }

    /** The rows of the {@link OpenedItem}s among some items of a batch. */
    public static Sql opened(BatchRef ref, int first, int last) {
        return Sql.of(
                "SELECT ref, item_index, opened_at, place, party, sold, sale_region FROM rm_opened WHERE ref = ? AND item_index BETWEEN ? AND ?",
                ref,
                first,
                last);
    }

    public List<IndexSpan> itemsInLot(BatchRef ref, String lotId) {
        return Sql.of("SELECT first_index, last_index FROM rm_run WHERE ref = ? AND lot = ?", ref, lotId)
                .list(session, row -> new IndexSpan(row.getInt("first_index"), row.getInt("last_index")));
    }

    public List<String> lotOf(BatchRef ref, int index) {
        Sql lot = Sql.of(
                "SELECT lot FROM rm_run WHERE ref = ? AND first_index <= ? ORDER BY first_index DESC LIMIT 1",
                ref,
                index);
        return lot.texts(session);
    }

    public List<String> enclosingUnits(String batch, BitSet indices) {
        return Sql.of(
                        "SELECT DISTINCT unit FROM rm_run WHERE ref = ? AND first_index < ? AND last_index >= ? AND unit <> ''",
                        batch,
                        indices.length(),
                        indices.nextSetBit(0))
                .texts(session);
    }

    /** The runs that have some of these items and are on their way to these parties. */
    public List<IndexSpan> onTheWayTo(List<PartyId> parties, BatchRef ref, IndexSpan items) {
        return Sql.of(
                        "SELECT first_index, last_index FROM rm_run WHERE ref = ? AND first_index <= ? AND last_index >= ? AND addressee IN (?)",
                        ref,
                        items.last(),
                        items.first(),
                        parties)
                .list(session, row -> new IndexSpan(row.getInt("first_index"), row.getInt("last_index")));
    }

    /** The number of items of the lot whose id is in this column, or NULL. */
    public static Sql countOfLot(String lotColumn, boolean withSold) {
        return Sql.of("(SELECT SUM(?) FROM rm_run r WHERE r.lot = " + lotColumn + ")", itemsOfRow(withSold));
    }

    /** The rows {@code lot, total} of all lots. One pass over the runs is faster than a look-up for each lot. */
    public static Sql totalsOfLots(boolean withSold) {
        return Sql.of("SELECT lot, SUM(?) AS total FROM rm_run USE INDEX (PRIMARY) GROUP BY lot", itemsOfRow(withSold));
    }

    /** The condition that the lot whose id is in this column has items in one of these batches. */
    public static Sql lotHasItemsIn(String lotColumn, List<BatchRef> refs) {
        return Sql.of("EXISTS (SELECT 1 FROM rm_run r WHERE r.lot = " + lotColumn + " AND r.ref IN (?))", refs);
    }

    /** The rows {@code lot, ref, first_index, last_index} of all items, for a join by their lot. */
    public static Sql rangesWithLot() {
        return Sql.of("SELECT lot, ref, first_index, last_index FROM rm_run");
    }

    /** The lots with a recall in force, for {@code IN (?)}. */
    public static Sql recalledLots() {
        return Sql.of("SELECT target FROM rm_recall WHERE scope = 'lot' AND lifted_at = 0");
    }

    /** How many items of a row of runs count. */
    private static Sql itemsOfRow(boolean withSold) {
        return withSold
                ? Sql.of("last_index - first_index + 1")
                : Sql.of("IF(status = 'released', ?, NULL)", ItemRunRepository.UNMARKED_ITEMS);
    }
}
