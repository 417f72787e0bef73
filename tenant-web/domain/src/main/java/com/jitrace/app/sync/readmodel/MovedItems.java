package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import org.hibernate.Session;

/**
 * How many of a brand's own items were released, shipped, received or sold in one period, by the time of the block.
 *
 * @param period counted from 1
 * @param act release, ship, receive, sell, or back for goods that the brand took back from a partner
 * @param subject the product of a release, the receiver of a shipment or receipt, the seller, or that partner
 * @param country of a receipt or sale, or ""
 * @param byBrand whether the items were with the brand itself, and not on their way to a partner
 * @param items less the shipments and sales that were taken back
 */
public record MovedItems(int period, String act, String subject, String country, boolean byBrand, long items) {
    private static final String QUERY = """
            SELECT INTERVAL(block_time, ?), kind, CASE kind WHEN 'release' THEN product_id WHEN 'sell' THEN holder WHEN 'back' THEN had ELSE receiver END,
              IF(kind IN ('receive', 'sell'), place, ''), holder = brand AND NOT again, SUM(items)
            FROM (SELECT e.block_time, b.product_id, b.brand, e.act = 'ship' AND e.prior_addressee <> '' AS again,
                    IF(e.act = 'sell' AND e.author = b.brand, SELLER, e.prior_custodian) AS holder,
                CASE WHEN e.from_party <> '' AND e.to_party = b.brand AND NOT EXISTS (SELECT 1 FROM rm_event s WHERE s.leaf_index = e.leaf_index + 2
                AND s.act = 'sell' AND s.author = e.author AND s.ref = e.ref AND s.captured_at = e.captured_at) THEN 'back'
                WHEN e.act <> 'correct' THEN e.act WHEN e.prior_addressee <> '' THEN 'ship' WHEN e.prior_status = 'sold' THEN 'sell' END AS kind,
                IF(e.act = 'ship', e.to_party, e.prior_addressee) AS receiver, IF(e.prior_addressee = '', e.prior_custodian, e.prior_addressee) AS had,
                IF(e.act = 'correct', LEFT(e.prior_region, 2), e.country) AS place,
                IF(e.act = 'correct', -1, 1) * (e.last_index - e.first_index + 1) AS items
              FROM rm_event e JOIN rm_batch b ON b.ref = e.ref
              WHERE e.leaf_index >= ? AND e.block_time < ? AND e.act IN ('release', 'ship', 'receive', 'sell', 'correct')) moved
            WHERE kind IN ('release', 'sell', 'back') OR kind IS NOT NULL AND receiver NOT IN (holder, brand) GROUP BY 1, 2, 3, 4, 5""".replace("SELLER", ReportedSteps.SELLER);

    /** @param bounds the start of each period and the end of the last, in milliseconds since 1970 */
    public static List<MovedItems> between(Session session, List<Long> bounds) {
        return Sql.of(
                        QUERY,
                        bounds,
                        new ItemEventRepository(session).before(bounds.getFirst()).leafIndex(),
                        bounds.getLast())
                .list(
                        session,
                        row -> new MovedItems(
                                row.getInt(1),
                                row.getString(2),
                                row.getString(3),
                                row.getString(4),
                                row.getBoolean(5),
                                row.getLong(6)));
    }
}
