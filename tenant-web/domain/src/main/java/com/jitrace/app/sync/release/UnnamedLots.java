package com.jitrace.app.sync.release;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.document.Opening;
import java.util.List;
import org.hibernate.Session;

/** The items whose lot is on the chain, but whose lot number is not stored. Recalled lots are left out, because no item may leave them. */
public record UnnamedLots(Session session) {
    private static final Sql RUNS = Sql.of("""
        rm_lot l STRAIGHT_JOIN rm_run r ON r.lot = l.id WHERE ?
          AND NOT EXISTS (SELECT 1 FROM rm_recall c WHERE c.scope = 'lot' AND c.target = l.id AND c.lifted_at = 0)""", Opening.isMissingFor(Sql.of("l.commitment")));

    /** Consecutive items of one lot, counted from 0. */
    public record Range(String ref, int firstIndex, int lastIndex) {}

    public boolean any() {
        return Sql.of("SELECT EXISTS (SELECT 1 FROM ?)", RUNS).number(session) > 0;
    }

    /** The oldest lot first. Runs are adjacent if the same number of other items lies before them. */
    public List<Range> ranges(int rowsMax) {
        return Sql.of("""
            SELECT ref, MIN(first_index) AS first_index, MAX(last_index) AS last_index
            FROM (SELECT l.leaf_index, r.ref, r.first_index, r.last_index, r.last_index + 1
                - SUM(r.last_index - r.first_index + 1) OVER (PARTITION BY l.id, r.ref ORDER BY r.first_index) AS skipped
              FROM ?) runs
            GROUP BY leaf_index, ref, skipped ORDER BY leaf_index, ref, skipped LIMIT ?""", RUNS, rowsMax).list(session, Range.class);
    }
}
