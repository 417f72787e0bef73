package com.jitrace.app.sync.release;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Reads when a brand's items were released. */
@Dependent
public class ReleasedItemQueries {

    private final Session session;

    @Inject
    ReleasedItemQueries(Session session) {
        this.session = session;
    }

    /** The time of the release of the lot's first item, in milliseconds since 1970. */
    public Optional<Long> firstOfLot(String lot) {
        return Optional.of(Sql.of("""
                SELECT MIN(e.block_time) FROM (SELECT ref, MIN(first_index) AS item FROM rm_run WHERE lot = ? GROUP BY ref) r
                JOIN rm_event e ON e.ref = r.ref AND e.act IN ('release', 'commission') AND r.item BETWEEN e.first_index AND e.last_index""", lot).number(session)).filter(time -> time > 0);
    }

    /** A subquery for the refs of a product's batches, or of all for "". */
    public static Sql batchesOf(ProductId product) {
        return Sql.of(
                "SELECT ref FROM rm_batch WHERE ?",
                Sql.of("TRUE").andIf(!product.isEmpty(), "product_id = ?", product));
    }

    /** How many items of these batches were released before this time. */
    public long countBefore(Sql batches, long time) {
        return Sql.of(
                        "SELECT SUM(last_index - first_index + 1) FROM rm_event WHERE ref IN (?) AND act = 'release' AND block_time < ?",
                        batches,
                        time)
                .number(session);
    }
}
