package com.jitrace.app.goods.serial.store;

import com.jitrace.app.goods.serial.LabelLink;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.PartQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.List;
import org.hibernate.Session;

/** The codes that stand for other items, and which batches have links of any kind; in the caller's transaction. */
@Dependent
public class LinkedCodeRepository {
    private static final QueryCache.Query<List<LinkCount>> COUNTS = new QueryCache.Query<>("linked_batch");
    private static final QueryCache.Query<Boolean> HAS_CODES = new QueryCache.Query<>("linked_batch");

    /** The code of an item of one batch, and the item that carries it. */
    public record LinkedCode(int itemIndex, BatchRef toRef, int toIndex) {}

    private record LinkCount(LabelLink link, long count) {}

    private final Session session;
    private final QueryCache cache;

    @Inject
    LinkedCodeRepository(Session session, QueryCache cache) {
        this.session = session;
        this.cache = cache;
    }

    public void add(BatchRef ref, List<LinkedCode> codes) {
        Sql.insert(
                session,
                "INSERT INTO linked_code (ref, item_index, to_ref, to_index)",
                codes.stream()
                        .map(one -> List.<Object>of(ref, one.itemIndex(), one.toRef(), one.toIndex()))
                        .toList(),
                "");
        addCount(ref, LabelLink.CODE, codes.size());
    }

    void addCount(BatchRef ref, LabelLink link, int count) {
        Sql.of(
                        "INSERT INTO linked_batch (ref, link, count) VALUES (?) ON DUPLICATE KEY UPDATE count = count + ?",
                        List.of(ref, link.name(), count),
                        count)
                .execute(session);
    }

    /** Cached. */
    public boolean hasCodes(BatchRef ref) {
        return cache.get(
                HAS_CODES,
                List.of(ref),
                () -> Sql.of("SELECT COUNT(*) FROM linked_batch WHERE ref = ? AND link = 'CODE'", ref)
                                .number(session)
                        > 0);
    }

    /** The brand's labels of this kind; cached. */
    public long count(LabelLink link) {
        Sql sums = Sql.of("SELECT link, SUM(count) AS labels FROM linked_batch GROUP BY link");
        return cache
                .get(
                        COUNTS,
                        List.of(),
                        () -> sums.list(
                                session,
                                row -> new LinkCount(LabelLink.valueOf(row.getString("link")), row.getLong("labels"))))
                .stream()
                .filter(one -> one.link() == link)
                .mapToLong(LinkCount::count)
                .sum();
    }

    /** Those of these items of a batch whose codes are on other items, ascending. */
    public List<LinkedCode> among(BatchRef ref, BitSet items) {
        return items.isEmpty() || !hasCodes(ref)
                ? List.of()
                : Sql.of(
                                "SELECT item_index, to_ref, to_index FROM linked_code WHERE ref = ? AND item_index BETWEEN ? AND ? AND ? ORDER BY item_index",
                                ref,
                                items.nextSetBit(0),
                                items.length() - 1,
                                PartQueries.mayOverlap("item_index", "item_index", items))
                        .list(session, LinkedCode.class)
                        .stream()
                        .filter(one -> items.get(one.itemIndex()))
                        .toList();
    }
}
