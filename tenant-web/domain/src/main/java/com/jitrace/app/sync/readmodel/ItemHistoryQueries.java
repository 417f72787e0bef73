package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The recorded steps of items: by item, by place in the log, and summed by period. */
@Dependent
public class ItemHistoryQueries {
    private static final String MOVED_ITEMS = """
            SELECT INTERVAL(block_time, ?) AS period_number, kind, CASE kind WHEN 'release' THEN product_id WHEN 'sell' THEN holder WHEN 'back' THEN had ELSE receiver END AS moved_subject,
              IF(kind IN ('receive', 'sell'), place, '') AS moved_place, holder = brand AND NOT again AS by_brand, SUM(items) AS moved_items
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
            WHERE kind IN ('release', 'sell', 'back') OR kind IS NOT NULL AND receiver NOT IN (holder, brand) GROUP BY 1, 2, 3, 4, 5""".replace("SELLER", ReturnByNonSellerQueries.SELLER);

    /**
     * @param at when it was captured, or else recorded; milliseconds since 1970
     * @param toParty the receiver, or ""
     * @param region ISO 3166-2, or ""
     */
    public record ItemStep(long at, String act, String author, String toParty, String region) {}

    private final Session session;
    private final ItemEventRepository itemEventRepository;

    @Inject
    ItemHistoryQueries(Session session, ItemEventRepository itemEventRepository) {
        this.session = session;
        this.itemEventRepository = itemEventRepository;
    }

    /** By bisection of the primary key, along which time never falls: an index on the time would cost each sale a write. */
    public long firstLeafAt(long time) {
        long low = 0;
        long high = Sql.of("SELECT MAX(leaf_index) + 1 FROM rm_event").number(session);
        while (low < high) {
            long middle = low + (high - low) / 2;
            if (Sql.of("SELECT block_time FROM rm_event WHERE leaf_index >= ? ORDER BY leaf_index LIMIT 1", middle)
                            .number(session)
                    < time) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** @param bounds the start of each period and the end of the last, in milliseconds since 1970 */
    public List<MovedItemCounts> movedBetween(List<Long> bounds) {
        return Sql.of(
                        MOVED_ITEMS,
                        bounds,
                        itemEventRepository.before(bounds.getFirst()).leafIndex(),
                        bounds.getLast())
                .list(
                        session,
                        row -> new MovedItemCounts(
                                row.getInt("period_number"),
                                row.getString("kind"),
                                row.getString("moved_subject"),
                                row.getString("moved_place"),
                                row.getBoolean("by_brand"),
                                row.getLong("moved_items")));
    }

    /** The number of entries about items that were recorded from one time until before another. */
    public long countEntriesBetween(long from, long to) {
        return Sql.of(
                        "SELECT COUNT(DISTINCT leaf_index) FROM rm_event WHERE leaf_index >= ? AND leaf_index < ?",
                        firstLeafAt(from),
                        firstLeafAt(to))
                .number(session);
    }

    /** Newest first. */
    public List<ItemStep> newestSteps(String ref, int index, int rowsMax) {
        return Sql.of(
                        "SELECT IF(captured_at > 0, captured_at, block_time) AS at, act, author, to_party, region FROM rm_event"
                                + " WHERE ref = ? AND first_index <= ? AND last_index >= ? ORDER BY leaf_index DESC LIMIT ?",
                        ref,
                        index,
                        index,
                        rowsMax)
                .list(session, ItemStep.class);
    }

    /** The lot that an item was in at this time, or else its first one; empty if no later step knows it, so that it is the present one. */
    public Optional<String> lotAt(String ref, int index, long time) {
        return itemEventRepository.of(ref, index).stream()
                .filter(step -> step.blockTime() > time)
                .map(step -> step.prior().lot())
                .filter(lot -> !lot.isEmpty())
                .findFirst();
    }

    public List<String> leavesOfItem(String ref, int index) {
        return Sql.of(
                        "SELECT leaf_index FROM rm_event FORCE INDEX (rm_event_span) WHERE ref = ? AND (span_level = 0 AND first_index = ? OR span_level > 0) AND ? BETWEEN first_index AND last_index AND via_unit = '' UNION SELECT leaf_index FROM rm_recall WHERE scope IN ('items', 'batch') AND target = ? AND ? BETWEEN first_index AND last_index",
                        ref,
                        index,
                        index,
                        ref,
                        index)
                .texts(session);
    }

    public List<Long> leavesAfter(long after, int rowsMax) {
        return Sql.of(
                        "SELECT DISTINCT leaf_index FROM rm_event WHERE leaf_index > ? ORDER BY leaf_index LIMIT ?",
                        after,
                        rowsMax)
                .list(session, row -> row.getLong("leaf_index"));
    }

    long lastCorrection(ItemJourneyStep step) {
        return Sql.of(
                        "SELECT COALESCE(MAX(leaf_index), 0) FROM rm_event FORCE INDEX (rm_event_act) WHERE ref = ? AND act = 'correct' AND first_index <= ? AND last_index >= ? AND author = ?",
                        step.ref(),
                        step.last(),
                        step.first(),
                        step.author())
                .number(session);
    }
}
