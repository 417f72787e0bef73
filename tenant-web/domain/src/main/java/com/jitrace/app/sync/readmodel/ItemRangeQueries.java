package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.IndexSpan;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.hibernate.Session;

/** Reads the rows of runs as they are stored, for lists of very many items. A row of stock can also hold items that were sold from it. */
@Dependent
public class ItemRangeQueries {
    /** @param region where the items were last, or "" */
    public record Range(BatchRef ref, IndexSpan items, String lot, boolean inStock, String region) {}

    private final Session session;

    @Inject
    ItemRangeQueries(Session session) {
        this.session = session;
    }

    /** The consumer must not use the session. */
    public void ofLots(Collection<String> lots, Consumer<Range> consumer) {
        Sql.of(
                "SELECT ref, first_index, last_index, lot, status, IF(region = '', place, region) AS region FROM rm_run WHERE lot IN (?)",
                lots)
                .stream(session, row -> {
            consumer.accept(new Range(
                    new BatchRef(row.getString("ref")),
                    new IndexSpan(row.getInt("first_index"), row.getInt("last_index")),
                    row.getString("lot"),
                    row.getString("status").equals(ItemState.RELEASED),
                    row.getString("region")));
            return true;
        });
    }

    /** The organisation's own batches that have items in stock anywhere, newest first. */
    public List<BatchRef> batchesInStock() {
        return Sql.of(
                        "SELECT ref FROM rm_batch WHERE ref IN (SELECT ref FROM rm_holding WHERE status = ?) ORDER BY leaf_index DESC",
                        ItemState.RELEASED)
                .ids(session, BatchRef::new);
    }

    /** The first rows of a batch's stock. */
    public List<IndexSpan> inStock(BatchRef ref, int rowsMax) {
        return Sql.of(
                        "SELECT first_index, last_index FROM rm_run WHERE ref = ? AND status = ? ORDER BY first_index LIMIT ?",
                        ref,
                        ItemState.RELEASED,
                        rowsMax)
                .list(session, row -> new IndexSpan(row.getInt("first_index"), row.getInt("last_index")));
    }
}
