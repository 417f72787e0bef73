package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Finds returns by another party than the seller, in a brand's read model. Corrected returns count too. */
@Dependent
public class ReturnByNonSellerQueries {
    /** In SQL, the seller of the sale {@code e}: its author, or the partner that reported it. */
    static final String SELLER = """
            COALESCE((SELECT IF(t.prior_addressee = '', t.prior_custodian, t.prior_addressee) FROM rm_event t
              WHERE t.leaf_index = e.leaf_index - 2 AND t.from_party <> '' AND t.to_party = e.author AND t.captured_at = e.captured_at
                AND t.ref = e.ref LIMIT 1), e.prior_custodian)""";

    /** The return {@code r} is neither the seller's, nor that of the brand that recorded the sale or had sent the item to a silent dealer. */
    private static final String FOREIGN = """
            r.prior_custodian <> r.author AND NOT EXISTS (SELECT 1 FROM rm_event e JOIN rm_batch b ON b.ref = e.ref WHERE e.ref = r.ref
              AND e.act IN ('sell', 'claim') AND e.first_index <= r.last_index AND e.last_index >= r.first_index
              AND e.leaf_index < r.leaf_index AND e.prior_custodian = r.author AND b.brand = r.author)""";

    private final Session session;

    @Inject
    ReturnByNonSellerQueries(Session session) {
        this.session = session;
    }

    /** A query with the columns ref, first_index, last_index, places (the region), holder (the seller) and leaf_index. */
    public static Sql of(PartyId party, BatchRef ref) {
        return Sql.of(
                "SELECT ref, first_index, last_index, region AS places, prior_custodian AS holder, leaf_index FROM rm_event r"
                        + " WHERE ref = ? AND act = 'return' AND author = ? AND " + FOREIGN,
                ref,
                party);
    }

    /** The batches of which this return names items that another party sold. */
    public List<BatchRef> batches(String entry) {
        return Sql.of("SELECT DISTINCT ref FROM rm_event r WHERE entry = ? AND " + FOREIGN, entry)
                .ids(session, BatchRef::new);
    }
}
