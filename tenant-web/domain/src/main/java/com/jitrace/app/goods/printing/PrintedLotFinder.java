package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.expected.ItemValueMap;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.recording.PrintedLots;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the lot on an item's label in the approved print orders. If several orders name a lot for an item, the newest counts, because it replaces
 * the earlier labels. A withdrawn order counts only if its files were downloaded and no other order names a lot.
 */
@ApplicationScoped
class PrintedLotFinder implements PrintedLots {

    private final PrintOrderQueries printOrderQueries;
    private final LotRepository lotRepository;

    @Inject
    PrintedLotFinder(PrintOrderQueries printOrderQueries, LotRepository lotRepository) {
        this.printOrderQueries = printOrderQueries;
        this.lotRepository = lotRepository;
    }

    @Override
    public ItemValueMap<Optional<PrintedLots.Lot>> of(Set<BatchRef> refs) {
        ItemValueMap<Optional<PrintedLots.Lot>> lots = new ItemValueMap<>(Optional.empty());
        for (PrintOrderQueries.LotOnLabels order : printOrderQueries.lotsOnLabels(refs)) {
            Optional<PrintedLots.Lot> lot = lotRepository
                    .find(order.product(), order.lot())
                    .map(known -> new PrintedLots.Lot(known.id(), known.productId(), known.label()));
            lots.change(order.items().items(), earlier -> lot);
        }
        return lots;
    }

    /** The items that are printed with another lot and never with this one. Withdrawing an order takes its lot back. */
    List<MovementObstacle> contradicting(ItemSet items, String lot) {
        Map<Boolean, List<PrintOrderQueries.LotOnLabels>> byAgreement =
                printOrderQueries.lotsOnLabels(items.refs()).stream()
                        .collect(Collectors.partitioningBy(
                                order -> LotRepository.tidy(order.lot()).equalsIgnoreCase(LotRepository.tidy(lot))));
        ItemSet open = byAgreement.getOrDefault(true, List.of()).stream()
                .map(PrintOrderQueries.LotOnLabels::items)
                .reduce(items, ItemSet::without);
        return byAgreement.getOrDefault(false, List.of()).reversed().stream()
                .filter(order -> !order.withdrawn())
                .flatMap(order -> order.items().and(open).stretches().stream()
                        .map(some -> MovementObstacle.of(
                                MovementRefusalReason.OTHER_PRINTED_LOT,
                                ItemRangeOrUnit.items(some.ref(), some.first(), some.last()),
                                order.lot())))
                .toList();
    }
}
