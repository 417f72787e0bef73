package com.jitrace.app.sync.release;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.readmodel.ItemQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import org.hibernate.Session;

/** The items whose lot is on the chain, but whose lot number is not stored. */
@Dependent
public class UnnamedLotQueries {
    private static final Sql RUNS = Sql.of(
            "rm_lot l STRAIGHT_JOIN rm_run r ON r.lot = l.id WHERE ?",
            CommitmentOpeningRepository.isMissingFor(Sql.of("l.commitment")));
    private static final Sql RECALLED = Sql.of("l.id IN (?)", ItemQueries.recalledLots());

    /** Consecutive items of one lot, counted from 0. */
    public record Range(
            String lotId, ProductId productId, BatchRef ref, int firstIndex, int lastIndex, boolean lotRecalled) {}

    private final Session session;

    @Inject
    UnnamedLotQueries(Session session) {
        this.session = session;
    }

    /** No item may leave a recalled lot, so those do not count. */
    public boolean anyToName() {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM ? AND NOT (?))", RUNS, RECALLED)
                        .number(session)
                > 0;
    }

    /** Lot by lot, oldest first. Recalled lots come last. */
    public List<Range> ranges(int rowsMax) {
        return ranges(RUNS, rowsMax);
    }

    public List<Range> rangesIn(Collection<BatchRef> batchRefs) {
        return ranges(Sql.of("? AND r.ref IN (?)", RUNS, batchRefs), Integer.MAX_VALUE);
    }

    /** Empty for a recalled lot. */
    public List<Range> rangesToName(String lotId) {
        return ranges(Sql.of("? AND l.id = ? AND NOT (?)", RUNS, Sql.ascii(lotId), RECALLED), Integer.MAX_VALUE);
    }

    /** Runs are adjacent if the same number of other items lies before them. */
    private List<Range> ranges(Sql runs, int rowsMax) {
        return Sql.of("""
            SELECT id AS lot_id, product_id, ref, MIN(first_index) AS first_index, MAX(last_index) AS last_index, lot_recalled
            FROM (SELECT l.id, l.product_id, l.leaf_index, ? AS lot_recalled, r.ref, r.first_index, r.last_index, r.last_index + 1
                - SUM(r.last_index - r.first_index + 1) OVER (PARTITION BY l.id, r.ref ORDER BY r.first_index) AS skipped
              FROM ?) runs
            GROUP BY id, product_id, leaf_index, lot_recalled, ref, skipped
            ORDER BY lot_recalled, leaf_index, ref, MIN(runs.first_index) LIMIT ?""", RECALLED, runs, rowsMax).list(session, Range.class);
    }
}
