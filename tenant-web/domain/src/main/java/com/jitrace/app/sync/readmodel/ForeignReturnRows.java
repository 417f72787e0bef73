package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import org.hibernate.Session;

/** Finds returns by another party than the seller, in a brand's read model. Corrected returns count too. */
public final class ForeignReturnRows {
    private ForeignReturnRows() {}

    /** A query with the columns ref, first_index, last_index, places (the region), holder (the seller) and leaf_index. */
    public static Sql of(String party, String ref) {
        return Sql.of(
                "SELECT ref, first_index, last_index, region AS places, prior_custodian AS holder, leaf_index FROM rm_event"
                        + " WHERE ref = ? AND act = 'return' AND author = ? AND prior_custodian <> author",
                ref,
                party);
    }

    /** The batches of which this return names items that another party sold. */
    public static List<String> batches(Session session, String entry) {
        return Sql.of("SELECT DISTINCT ref FROM rm_event WHERE entry = ? AND prior_custodian <> author", entry)
                .texts(session);
    }
}
