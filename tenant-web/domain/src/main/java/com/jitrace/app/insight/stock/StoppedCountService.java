package com.jitrace.app.insight.stock;

import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.custody.VisibleItemService;
import com.jitrace.app.goods.movement.rule.StoppedGoods;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.RecalledItemQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Counts the stopped items in the rows of a list. It reads the brand's read model, because only the brand sees every lot. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class StoppedCountService {
    private final Databases databases;
    private final CurrentUser user;
    private final RecalledItemQueries recalledItemQueries;
    private final ItemRunRepository itemRunRepository;
    private final StoppedGoods stoppedGoods;
    private final VisibleItemService visibleItemService;
    private final CodeLookup codeLookup;

    @Inject
    StoppedCountService(
            VisibleItemService visibleItemService,
            CodeLookup codeLookup,
            StoppedGoods stoppedGoods,
            Databases databases,
            CurrentUser user,
            RecalledItemQueries recalledItemQueries,
            ItemRunRepository itemRunRepository) {
        this.stoppedGoods = stoppedGoods;
        this.visibleItemService = visibleItemService;
        this.codeLookup = codeLookup;
        this.databases = databases;
        this.user = user;
        this.recalledItemQueries = recalledItemQueries;
        this.itemRunRepository = itemRunRepository;
    }

    /**
     * The number for each group that is in stock or on the way and has recalled items.
     *
     * @param products of the groups' batches
     */
    public Map<GoodsSumKey, Long> recalled(
            List<GoodsSumKey> groups, Map<String, GoodsNameQueries.BatchProduct> products) {
        return among(groups, products, recalledItemQueries::of);
    }

    /** The same for items that are held, lost or stolen, or that contain a held or recalled part. */
    public Map<GoodsSumKey, Long> held(List<GoodsSumKey> groups, Map<String, GoodsNameQueries.BatchProduct> products) {
        return among(groups, products, stoppedGoods::apartFromRecalls);
    }

    /** Whether one item would count as {@link #held}; false if this organisation may not see it. */
    public boolean isHeld(BatchRef ref, int index) {
        return visibleItemService
                .find(ref, index)
                .flatMap(visible -> codeLookup.findBatch(ref))
                .map(batch -> databases
                        .inTransaction(batch.brand(), () -> stoppedGoods.apartFromRecalls(List.of(batch.ref())))
                        .get(batch.ref()))
                .filter(items -> items.get(index))
                .isPresent();
    }

    /** @param ofBatches finds the items in the brand's database */
    private Map<GoodsSumKey, Long> among(
            List<GoodsSumKey> groups,
            Map<String, GoodsNameQueries.BatchProduct> products,
            Function<List<BatchRef>, Map<BatchRef, BitSet>> ofBatches) {
        Map<BatchRef, BitSet> stopped = new HashMap<>();
        products.entrySet().stream()
                .collect(Collectors.groupingBy(
                        one -> one.getValue().brand(),
                        Collectors.mapping(entry -> new BatchRef(entry.getKey()), Collectors.toList())))
                .forEach((brand, refs) -> stopped.putAll(databases.inTransaction(brand, () -> ofBatches.apply(refs))));
        List<GoodsSumKey> touched = groups.stream()
                .filter(group -> group.status().equals(ItemState.RELEASED) && stopped.containsKey(group.ref()))
                .toList();
        return touched.isEmpty()
                ? Map.of()
                : databases.inTransaction(
                        user.required().organisation(),
                        () -> touched.stream()
                                .collect(Collectors.toMap(
                                        group -> group,
                                        group -> count(group, stopped.getOrDefault(group.ref(), new BitSet())))));
    }

    private long count(GoodsSumKey group, BitSet stopped) {
        return itemRunRepository.of(group).stream()
                .mapToLong(row ->
                        stopped.get(row.run().first(), row.run().last() + 1).cardinality())
                .sum();
    }
}
