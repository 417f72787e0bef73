package com.jitrace.app.sync.release;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.BitSet;
import org.hibernate.Session;

/** Reads which items have a recorded sale, in the caller's transaction. */
public record SaleQueries(Session session) {

    record SaleStep(boolean sold, int firstIndex, int lastIndex) {}

    /** The indexes of the batch's items whose sale was recorded and not corrected. */
    public BitSet recordedIn(String ref) {
        BitSet sold = new BitSet();
        Sql.of(
                        "SELECT act = 'sell' AS sold, first_index, last_index FROM rm_event"
                                + " WHERE ref = ? AND (act = 'sell' OR act = 'correct' AND prior_status = 'sold') ORDER BY leaf_index",
                        ref)
                .list(session, SaleStep.class)
                .forEach(step -> sold.set(step.firstIndex(), step.lastIndex() + 1, step.sold()));
        return sold;
    }
}
