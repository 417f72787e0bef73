package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.IndexRanges;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hibernate.Session;

/**
 * Reads the runs of a read model by a condition on their rows {@code r}, in the order of batch and index. A row of stock can also hold
 * {@linkplain StoredItemRun items that were sold from it}. They have the row's lot, custodian and place, but not its status and unit.
 */
@Dependent
public class ItemRunRepository {
    /** The number of items in a row of {@code rm_run} that have its status and unit. */
    public static final Sql UNMARKED_ITEMS = Sql.of("(last_index - first_index + 1 - BIT_COUNT(sold_bits))");

    /** A run of stock can begin in a mixed row, fill another row, and end in a mixed one. */
    private static final int ROWS_PER_RUN_MAX = 3;

    private final Session session;

    @Inject
    ItemRunRepository(Session session) {
        this.session = session;
    }

    /** All items of the rows; for conditions on batch and lot. */
    public List<ItemRun> where(Sql condition) {
        List<ItemRun> runs = new ArrayList<>();
        read(condition, Long.MAX_VALUE, StoredItemRun::runs, runs::add);
        return runs;
    }

    /** The items that have the state of their rows; for conditions on unit and on any status but sold. */
    public List<ItemRun> unmarkedWhere(Sql condition) {
        return unmarkedWhere(condition, 0, Integer.MAX_VALUE);
    }

    /** Some of them; offset and limit count runs. */
    public List<ItemRun> unmarkedWhere(Sql condition, int offset, int runsMax) {
        List<ItemRun> runs = new ArrayList<>();
        long[] seen = {0};
        read(condition, ((long) offset + runsMax) * ROWS_PER_RUN_MAX, StoredItemRun::unmarkedRuns, run -> {
            if (seen[0]++ >= offset && runs.size() < runsMax) {
                runs.add(run);
            }
        });
        return runs;
    }

    /** All runs, without holding them in memory. The consumer must not use the session. */
    public void forEach(Consumer<ItemRun> consumer) {
        read(Sql.of("TRUE"), Long.MAX_VALUE, StoredItemRun::runs, consumer);
    }

    /** The runs of a row with all columns of {@code rm_run}. */
    public static List<ItemRun> runsOf(ResultSet row) throws SQLException {
        StoredItemRun stored = ItemRunTableRepository.storedRun(ItemRunTable.READ_MODEL, row);
        return stored.runs().stream().map(run -> new ItemRun(stored.ref(), run)).toList();
    }

    /** The condition that an item of the row {@code r} has the row's status and unit. */
    public static Sql isUnmarked(String indexColumn) {
        return Sql.of("(r.sold_bits >> (" + indexColumn + " - r.first_index)) & 1 = 0");
    }

    private void read(
            Sql condition,
            long rowsMax,
            Function<StoredItemRun, List<ItemStateRun>> runsOf,
            Consumer<ItemRun> consumer) {
        ItemRun.Joiner joiner = new ItemRun.Joiner(consumer);
        Sql query = Sql.of(
                "SELECT ? FROM rm_run r WHERE ? ORDER BY r.ref, r.first_index ?",
                ItemRunTableRepository.columns(ItemRunTable.READ_MODEL),
                condition,
                rowsMax < Integer.MAX_VALUE ? Sql.of("LIMIT ?", rowsMax) : Sql.of(""));
        query.stream(session, row -> {
            StoredItemRun stored = ItemRunTableRepository.storedRun(ItemRunTable.READ_MODEL, row);
            runsOf.apply(stored).forEach(run -> joiner.add(new ItemRun(stored.ref(), run)));
            return true;
        });
        joiner.finish();
    }

    /** For each batch, the range from the first to the last item of the rows. */
    public List<BatchItems> bounds(Sql condition) {
        return Sql.of(
                        "SELECT ref, MIN(first_index) AS min_first_index, MAX(last_index) AS max_last_index FROM rm_run r WHERE ? GROUP BY ref ORDER BY ref",
                        condition)
                .list(
                        session,
                        row -> new BatchItems(
                                row.getString("ref"),
                                IndexRanges.of(row.getInt("min_first_index"), row.getInt("max_last_index"))));
    }

    /** Whether the organisation has seen an entry about an item of the batch. */
    public boolean knowsItemsOf(BatchRef ref) {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM rm_run WHERE ref = ? AND status <> '')", ref)
                        .number(session)
                == 1;
    }

    public record StateInBatch(BatchRef ref, ItemState state) {}

    /** The states with these statuses that occur in the batches, without their units; some may come twice. */
    public List<StateInBatch> states(List<BatchRef> refs, List<String> statuses) {
        Sql query = Sql.of("""
                SELECT DISTINCT ref, status, custodian, addressee, place, region, lot, sold_region, sold_bits <> 0 AS mixed FROM rm_run
                WHERE ref IN (?) AND (status IN (?) OR sold_bits <> 0)""", refs, statuses);
        List<StateInBatch> states = new ArrayList<>();
        query.stream(session, row -> {
            ItemState state = stateWithoutUnit(row).withLot(row.getString("lot"));
            states.add(new StateInBatch(new BatchRef(row.getString("ref")), state));
            if (row.getBoolean("mixed")) {
                states.add(new StateInBatch(
                        new BatchRef(row.getString("ref")), state.soldIn(row.getString("sold_region"))));
            }
            return true;
        });
        states.removeIf(one -> !statuses.contains(one.state().status()));
        return states;
    }

    /** Counts these items by their states, without unit and lot. The database sums up, because a batch can have as many runs as items. */
    public Map<ItemState, Long> countByState(BatchRef ref, IndexSpan items) {
        Sql query = Sql.of("""
                SELECT status, custodian, addressee, place, region, sold_region, SUM(high - low + 1) AS items,
                  SUM(IF(sold_bits = 0, 0, BIT_COUNT((sold_bits >> low) << (63 - high + low)))) AS marked
                FROM (SELECT r.*, GREATEST(first_index, ?) - first_index AS low, LEAST(last_index, ?) - first_index AS high
                  FROM rm_run r WHERE ref = ? AND first_index <= ? AND last_index >= ?) cut
                GROUP BY status, custodian, addressee, place, region, sold_region""", items.first(), items.last(), ref, items.last(), items.first());
        Map<ItemState, Long> counts = new HashMap<>();
        query.stream(session, row -> {
            ItemState state = stateWithoutUnit(row);
            counts.merge(state, row.getLong("items") - row.getLong("marked"), Long::sum);
            counts.merge(state.soldIn(row.getString("sold_region")), row.getLong("marked"), Long::sum);
            return true;
        });
        counts.values().removeIf(count -> count == 0);
        return counts;
    }

    private static ItemState stateWithoutUnit(ResultSet row) throws SQLException {
        ItemState.Custody custody = new ItemState.Custody(
                new PartyId(row.getString("custodian")),
                new PartyId(row.getString("addressee")),
                row.getString("place"));
        return new ItemState(row.getString("status"), custody, row.getString("region"), "", "");
    }

    /** For each batch, the range from the first to the last item that a party holds, has sent or expects. */
    public List<BatchItems> boundsAt(PartyId party) {
        return bounds(Sql.of(
                "r.addressee = '' AND r.custodian = ? OR r.addressee > '' AND (r.custodian = ? OR r.addressee = ?)",
                party,
                party,
                party));
    }

    /** The items of a group that is not sold. */
    public List<ItemRun> of(GoodsSumKey group) {
        return unmarkedWhere(ItemQueries.condition(group));
    }
}
