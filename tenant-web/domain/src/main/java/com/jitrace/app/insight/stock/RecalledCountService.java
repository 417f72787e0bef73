package com.jitrace.app.insight.stock;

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
import java.util.stream.Collectors;

/** Counts the recalled items in the rows of a list. It reads the brand's read model, because only the brand sees every lot. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class RecalledCountService {
    private final Databases databases;
    private final CurrentUser user;
    private final RecalledItemQueries recalledItemQueries;
    private final ItemRunRepository itemRunRepository;

    @Inject
    RecalledCountService(
            Databases databases,
            CurrentUser user,
            RecalledItemQueries recalledItemQueries,
            ItemRunRepository itemRunRepository) {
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
    public Map<GoodsSumKey, Long> among(List<GoodsSumKey> groups, Map<String, GoodsNameQueries.BatchProduct> products) {
        Map<String, BitSet> recalled = new HashMap<>();
        products.entrySet().stream()
                .collect(Collectors.groupingBy(
                        one -> one.getValue().brand(), Collectors.mapping(Map.Entry::getKey, Collectors.toList())))
                .forEach((brand, refs) ->
                        recalled.putAll(databases.inTransaction(brand, () -> recalledItemQueries.of(refs))));
        List<GoodsSumKey> touched = groups.stream()
                .filter(group -> group.status().equals(ItemState.RELEASED) && recalled.containsKey(group.ref()))
                .toList();
        return touched.isEmpty()
                ? Map.of()
                : databases.inTransaction(
                        user.required().organisation(),
                        () -> touched.stream()
                                .collect(Collectors.toMap(
                                        group -> group,
                                        group -> count(group, recalled.getOrDefault(group.ref(), new BitSet())))));
    }

    private long count(GoodsSumKey group, BitSet recalled) {
        return itemRunRepository.of(group).stream()
                .mapToLong(row ->
                        recalled.get(row.run().first(), row.run().last() + 1).cardinality())
                .sum();
    }
}
