package com.jitrace.app.supply.hold;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.ItemRangeQueries;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Finds the items whose lot has expired, in the open database of their brand. A best-before day stops nothing. */
@Dependent
class ExpiredItemQueries {
    /** Goods of dealers that record no sales stay in stock for ever, so a till's list would only grow. */
    private static final int LISTED_LOTS_MAX = 2_000;

    private static final ZoneOffset FIRST_ZONE = ZoneOffset.ofHours(14);
    private static final QueryCache.Query<Boolean> ANY_EXPIRED = new QueryCache.Query<>("production_lot");

    private final Session session;
    private final QueryCache cache;
    private final ItemRunRepository itemRunRepository;
    private final ItemRangeQueries itemRangeQueries;
    private final CodeBatchRepository codeBatchRepository;

    @Inject
    ExpiredItemQueries(
            Session session,
            QueryCache cache,
            ItemRunRepository itemRunRepository,
            ItemRangeQueries itemRangeQueries,
            CodeBatchRepository codeBatchRepository) {
        this.session = session;
        this.cache = cache;
        this.itemRunRepository = itemRunRepository;
        this.itemRangeQueries = itemRangeQueries;
        this.codeBatchRepository = codeBatchRepository;
    }

    /** The items in stock of these batches that are expired on this day, by their last day. Products without an expired lot cost no query. */
    Map<String, ItemSet> among(Set<String> refs, Set<String> products, LocalDate day) {
        Sql lots = Sql.of("FROM production_lot l WHERE l.product_id IN (?) AND ?", products, isExpiredOn(day));
        if (!cache.get(
                ANY_EXPIRED,
                List.of(products, day),
                () -> Sql.of("SELECT EXISTS (SELECT 1 ?)", lots).number(session) == 1)) {
            return Map.of();
        }
        Map<String, ItemSet> byDay = new TreeMap<>();
        Sql.of("SELECT DISTINCT l.expires_on ? AND ?", lots, ItemQueries.lotHasItemsIn("l.id", List.copyOf(refs)))
                .texts(session)
                .forEach(last -> byDay.put(last, expiringOn(last, refs)));
        return byDay;
    }

    private ItemSet expiringOn(String last, Set<String> refs) {
        Sql condition = Sql.of(
                "r.ref IN (?) AND r.status = 'released' AND r.lot IN (SELECT id FROM production_lot WHERE expires_on = ?)",
                refs,
                last);
        return ItemSet.of(itemRunRepository.unmarkedWhere(condition).stream()
                .map(row -> new ItemSet.Stretch(row.ref(), row.run().span()))
                .toList());
    }

    /**
     * The stock of the lots that expired last, judged like a verdict by the day at its last place. A batch that has expired as a whole is given whole,
     * with its sold items.
     */
    Map<String, BitSet> inStock(Instant now) {
        Map<String, LocalDate> lastDays = Sql.of(
                        "SELECT l.id, l.expires_on FROM production_lot l WHERE ? ORDER BY l.expires_on DESC, l.id LIMIT ?",
                        isExpiredOn(LocalDate.ofInstant(now, FIRST_ZONE)),
                        LISTED_LOTS_MAX)
                .list(session, row -> Map.entry(row.getString("id"), LocalDate.parse(row.getString("expires_on"))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        Map<String, BitSet> stock = new TreeMap<>();
        if (lastDays.isEmpty()) {
            return stock;
        }
        Map<String, Long> expired = new HashMap<>();
        itemRangeQueries.ofLots(lastDays.keySet(), range -> {
            ItemStateRun.Span items = range.items();
            if (TimeZones.day(now.toEpochMilli(), range.region())
                    .isAfter(lastDays.getOrDefault(range.lot(), LocalDate.MAX))) {
                expired.merge(range.ref(), items.last() - items.first() + 1L, Long::sum);
                if (range.inStock()) {
                    stock.computeIfAbsent(range.ref(), first -> new BitSet()).set(items.first(), items.last() + 1);
                }
            }
        });
        codeBatchRepository
                .countsByRef()
                .forEach((ref, count) -> Optional.ofNullable(stock.get(ref))
                        .filter(items -> count.equals(expired.get(ref)))
                        .ifPresent(items -> items.set(0, count.intValue())));
        return stock;
    }

    private static Sql isExpiredOn(LocalDate day) {
        return Sql.of("l.expires_on <> '' AND l.expires_on < ?", day.toString());
    }
}
