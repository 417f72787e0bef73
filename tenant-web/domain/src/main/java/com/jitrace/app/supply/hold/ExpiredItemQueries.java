package com.jitrace.app.supply.hold;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.ItemRangeQueries;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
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
    private final SupplierLotRepository supplierLotRepository;

    @Inject
    ExpiredItemQueries(
            Session session,
            QueryCache cache,
            ItemRunRepository itemRunRepository,
            ItemRangeQueries itemRangeQueries,
            CodeBatchRepository codeBatchRepository,
            SupplierLotRepository supplierLotRepository) {
        this.supplierLotRepository = supplierLotRepository;
        this.session = session;
        this.cache = cache;
        this.itemRunRepository = itemRunRepository;
        this.itemRangeQueries = itemRangeQueries;
        this.codeBatchRepository = codeBatchRepository;
    }

    /** The items in stock of these batches that are expired on this day, by their last day. Products without an expired lot cost no query. */
    Map<String, ItemSet> among(Set<BatchRef> refs, Set<ProductId> products, LocalDate day) {
        Map<String, ItemSet> byDay = Collections.disjoint(supplierLotRepository.datedProducts(), products)
                ? new TreeMap<>()
                : ofSuppliersLots(Sql.of("r.ref IN (?)", refs), state -> day);
        Sql lots = Sql.of("FROM production_lot l WHERE l.product_id IN (?) AND ?", products, isExpiredOn(day));
        if (!cache.get(
                ANY_EXPIRED,
                List.of(products, day),
                () -> Sql.of("SELECT EXISTS (SELECT 1 ?)", lots).number(session) == 1)) {
            return byDay;
        }
        Sql.of("SELECT DISTINCT l.expires_on ? AND ?", lots, ItemQueries.lotHasItemsIn("l.id", List.copyOf(refs)))
                .texts(session)
                .forEach(last -> byDay.merge(last, expiringOn(last, refs), ItemSet::or));
        return byDay;
    }

    /** The parts in stock, among some runs {@code r}, whose supplier's lot is expired on their day; by the lot's last day. */
    private Map<String, ItemSet> ofSuppliersLots(Sql runs, Function<ItemState, LocalDate> today) {
        Map<String, List<ItemNumberRange>> expired = new HashMap<>();
        for (ItemRun row : itemRunRepository.unmarkedWhere(Sql.of("? AND r.status = 'released'", runs))) {
            ProductId product = codeBatchRepository.productOf(row.ref()).orElse(ProductId.NONE);
            supplierLotRepository.among(product, row.ref(), row.run().span()).stream()
                    .filter(lot -> lot.days().isExpiredOn(today.apply(row.run().state())))
                    .forEach(lot -> expired.computeIfAbsent(
                                    LotDates.text(lot.days().expires()), first -> new ArrayList<>())
                            .add(ItemNumberRange.of(
                                    row.ref(), lot.parts().and(row.run().span()).orElseThrow())));
        }
        Map<String, ItemSet> byDay = new TreeMap<>();
        expired.forEach((last, parts) -> byDay.put(last, ItemSet.of(parts)));
        return byDay;
    }

    private ItemSet expiringOn(String last, Set<BatchRef> refs) {
        Sql condition = Sql.of(
                "r.ref IN (?) AND r.status = 'released' AND r.lot IN (SELECT id FROM production_lot WHERE expires_on = ?)",
                refs,
                last);
        return ItemSet.of(itemRunRepository.unmarkedWhere(condition).stream()
                .map(row -> ItemNumberRange.of(row.ref(), row.run().span()))
                .toList());
    }

    /**
     * The stock of the lots that expired last, judged like a verdict by the day at its last place. A batch that has expired as a whole is given whole,
     * with its sold items.
     */
    Map<BatchRef, BitSet> inStock(Instant now) {
        Map<String, LocalDate> lastDays = Sql.of(
                        "SELECT l.id, l.expires_on FROM production_lot l WHERE ? ORDER BY l.expires_on DESC, l.id LIMIT ?",
                        isExpiredOn(LocalDate.ofInstant(now, FIRST_ZONE)),
                        LISTED_LOTS_MAX)
                .list(session, row -> Map.entry(row.getString("id"), LocalDate.parse(row.getString("expires_on"))))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        Map<BatchRef, BitSet> stock = partsInStock(now);
        if (lastDays.isEmpty()) {
            return stock;
        }
        Map<BatchRef, Long> expired = new HashMap<>();
        itemRangeQueries.ofLots(lastDays.keySet(), range -> {
            IndexSpan items = range.items();
            if (TimeZones.day(now.toEpochMilli(), range.region())
                    .isAfter(lastDays.getOrDefault(range.lot(), LocalDate.MAX))) {
                expired.merge(range.ref(), (long) items.count(), Long::sum);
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

    private Map<BatchRef, BitSet> partsInStock(Instant now) {
        Map<BatchRef, BitSet> stock = new TreeMap<>();
        Set<ProductId> products = supplierLotRepository.datedProducts();
        if (!products.isEmpty()) {
            ItemSet parts = ofSuppliersLots(
                            Sql.of("r.ref IN (SELECT ref FROM code_batch WHERE product_id IN (?))", products),
                            state -> TimeZones.day(now.toEpochMilli(), state.region()))
                    .values()
                    .stream()
                    .reduce(ItemSet.NONE, ItemSet::or);
            parts.refs().forEach(ref -> stock.put(ref, parts.indices(ref)));
        }
        return stock;
    }

    private static Sql isExpiredOn(LocalDate day) {
        return Sql.of("l.expires_on <> '' AND l.expires_on < ?", day.toString());
    }
}
