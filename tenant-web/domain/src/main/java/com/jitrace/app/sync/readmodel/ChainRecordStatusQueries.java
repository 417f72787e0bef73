package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Whether and when the chain has recorded a brand's products, lots and batches of codes. */
@Dependent
public class ChainRecordStatusQueries {
    /** What a cached query of certified products depends on. */
    public static final String PRODUCTS_TABLE = "rm_product";

    /** The same for batches. */
    public static final String BATCHES_TABLE = "rm_batch";

    /** The same for lots, and for the anchors that are recorded as lots. */
    public static final String LOTS_TABLE = "rm_lot";

    private final Session session;

    @Inject
    ChainRecordStatusQueries(Session session) {
        this.session = session;
    }

    /** The condition that the chain has the product in this column. */
    public static Sql hasProduct(Sql productId) {
        return Sql.of("EXISTS (SELECT 1 FROM rm_product certified WHERE certified.id = ?)", productId);
    }

    /** The condition that the chain has the lot in this column. */
    public static Sql hasLot(Sql lotId) {
        return Sql.of("EXISTS (SELECT 1 FROM rm_lot certified WHERE certified.id = ?)", lotId);
    }

    /** The place in the log of the lot in this column; NULL until the chain has it. */
    public static Sql leafOfLot(Sql lotId) {
        return Sql.of("(SELECT certified.leaf_index FROM rm_lot certified WHERE certified.id = ?)", lotId);
    }

    /** The rows {@code ref} of the batches of exactly this product. */
    public static Sql batchesOf(ProductId productId) {
        return Sql.of("SELECT b.ref FROM rm_batch b WHERE b.product_id = ?", productId);
    }

    /** The number of codes that were issued from one time until before another. */
    public long countCodesIssuedBetween(long from, long to) {
        return Sql.of("SELECT SUM(count) FROM rm_batch WHERE block_time >= ? AND block_time < ?", from, to)
                .number(session);
    }
}
