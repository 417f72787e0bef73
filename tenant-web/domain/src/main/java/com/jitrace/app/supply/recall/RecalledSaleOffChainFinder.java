package com.jitrace.app.supply.recall;

import com.jitrace.app.goods.movement.StoppedSale;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.hold.StoppedSaleRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the sales that were reported after a recall, in the open database of their brand. The chain still has these items in their seller's stock.
 * An item that has left that stock since must have come back from its buyer.
 */
@Dependent
class RecalledSaleOffChainFinder {
    /** @param items those of the sale that have not come back, and that no later sale names */
    record Open(StoppedSale sale, BitSet items) {}

    private final StoppedSaleRepository stoppedSaleRepository;
    private final ReadModelQueries readModelQueries;

    @Inject
    RecalledSaleOffChainFinder(StoppedSaleRepository stoppedSaleRepository, ReadModelQueries readModelQueries) {
        this.stoppedSaleRepository = stoppedSaleRepository;
        this.readModelQueries = readModelQueries;
    }

    /** @param party a seller gets its own sales; the brand and "" get all */
    List<Open> of(PartyId party) {
        List<Open> open = new ArrayList<>();
        stoppedSaleRepository.ofRecalledGoods().stream()
                .collect(Collectors.groupingBy(sale -> new BatchRef(sale.ref()), TreeMap::new, Collectors.toList()))
                .forEach((ref, sales) -> {
                    boolean seesAll = party.isEmpty()
                            || readModelQueries
                                    .batch(ref)
                                    .filter(batch -> batch.brand().equals(party))
                                    .isPresent();
                    Map<PartyId, BitSet> stock = stockByHolder(ref, sales);
                    sales.stream()
                            .filter(sale -> seesAll || sale.seller().equals(party.value()))
                            .forEach(sale -> {
                                BitSet held = stock.getOrDefault(new PartyId(sale.seller()), new BitSet());
                                BitSet items = new BitSet();
                                items.set(sale.firstIndex(), sale.lastIndex() + 1);
                                items.and(held);
                                held.andNot(items);
                                open.add(new Open(sale, items));
                            });
                });
        return open.stream().filter(one -> !one.items().isEmpty()).toList();
    }

    private Map<PartyId, BitSet> stockByHolder(BatchRef ref, List<StoppedSale> sales) {
        Map<PartyId, BitSet> stock = new HashMap<>();
        readModelQueries
                .runs(
                        ref,
                        sales.stream().mapToInt(StoppedSale::firstIndex).min().orElseThrow(),
                        sales.stream().mapToInt(StoppedSale::lastIndex).max().orElseThrow())
                .stream()
                .filter(run -> run.state().status().equals(ItemState.RELEASED))
                .forEach(run -> stock.computeIfAbsent(run.state().custody().holder(), first -> new BitSet())
                        .set(run.first(), run.last() + 1));
        return stock;
    }
}
