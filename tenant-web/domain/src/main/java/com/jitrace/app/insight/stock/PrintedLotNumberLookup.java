package com.jitrace.app.insight.stock;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.GoodsSumKey;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The printed lot numbers of goods that the caller has found in the signed-in organisation's read model. Only their brand knows every lot. */
@ApplicationScoped
public class PrintedLotNumberLookup {
    /** Stands for the items that have no lot. */
    public static final String NO_LOT = "";

    private record GroupLot(GoodsSumKey group, String lot) {}

    private final Databases databases;
    private final GoodsNameQueries goodsNameQueries;
    private final LotRepository lotRepository;
    private final ItemQueries itemQueries;
    private final ItemRunRepository itemRunRepository;

    @Inject
    PrintedLotNumberLookup(
            Databases databases,
            GoodsNameQueries goodsNameQueries,
            LotRepository lotRepository,
            ItemQueries itemQueries,
            ItemRunRepository itemRunRepository) {
        this.databases = databases;
        this.goodsNameQueries = goodsNameQueries;
        this.lotRepository = lotRepository;
        this.itemQueries = itemQueries;
        this.itemRunRepository = itemRunRepository;
    }

    /** @param index from 0 */
    public Optional<String> of(BatchRef ref, int index) {

        return goodsNameQueries.products(List.of(ref)).values().stream()
                .flatMap(product ->
                        databases
                                .readOnly(product.brand(), () -> lotRepository.labels(itemQueries.lotOf(ref, index)))
                                .values()
                                .stream())
                .findFirst();
    }

    /**
     * The lot numbers in each group, with {@link #NO_LOT} if it has items without one.
     *
     * @param products of the groups' batches
     */
    public Map<GoodsSumKey, Set<String>> among(
            List<GoodsSumKey> groups, Map<String, GoodsNameQueries.BatchProduct> products) {
        Map<GoodsSumKey, Set<String>> all = new HashMap<>();
        List<String> states =
                groups.stream().map(GoodsSumKey::status).distinct().toList();
        products.entrySet().stream()
                .collect(Collectors.groupingBy(
                        one -> one.getValue().brand(),
                        Collectors.mapping(entry -> new BatchRef(entry.getKey()), Collectors.toList())))
                .forEach((brand, refs) -> {
                    List<GroupLot> found = read(brand, refs, states);
                    Set<String> ids = found.stream()
                            .map(GroupLot::lot)
                            .filter(lot -> !lot.isEmpty())
                            .collect(Collectors.toSet());
                    Map<String, String> labels = databases.readOnly(brand, () -> lotRepository.labels(ids));
                    found.forEach(one -> Optional.ofNullable(one.lot().isEmpty() ? NO_LOT : labels.get(one.lot()))
                            .ifPresent(all.computeIfAbsent(one.group(), group -> new TreeSet<>())::add));
                });
        return all;
    }

    private List<GroupLot> read(OrganisationId brand, List<BatchRef> refs, List<String> statuses) {
        return databases.readOnly(brand, () -> itemRunRepository.states(refs, statuses)).stream()
                .map(one -> new GroupLot(
                        GoodsSumKey.of(one.ref(), one.state()), one.state().lot()))
                .toList();
    }
}
