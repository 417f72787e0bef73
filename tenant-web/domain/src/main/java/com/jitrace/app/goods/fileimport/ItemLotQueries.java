package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ItemRunBuffer;
import com.jitrace.app.sync.readmodel.ItemRunTable;
import com.jitrace.app.sync.readmodel.ItemRunTableRepository;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads the lots of many items at once from their brand's records. */
@Dependent
class ItemLotQueries {
    private final UnitOfWork unitOfWork;
    private final LotRepository lots;
    private final ItemRunTableRepository itemRunTableRepository;

    @Inject
    ItemLotQueries(UnitOfWork unitOfWork, LotRepository lots, ItemRunTableRepository itemRunTableRepository) {
        this.unitOfWork = unitOfWork;
        this.lots = lots;
        this.itemRunTableRepository = itemRunTableRepository;
    }

    /** The printed labels; an item without a lot is left out. */
    Map<IssuedItem, String> labels(OrganisationId brand, List<IssuedItem> items) {
        return unitOfWork.readDatabaseOf(brand, () -> {
            ItemRunBuffer runs = itemRunTableRepository.buffer(ItemRunTable.READ_MODEL);
            Function<IssuedItem, ItemStateRun.Span> span = item -> new ItemStateRun.Span(item.index(), item.index());
            items.stream()
                    .collect(Collectors.groupingBy(IssuedItem::ref, Collectors.mapping(span, Collectors.toList())))
                    .forEach(runs::preload);
            Map<String, List<IssuedItem>> byLot = items.stream()
                    .collect(Collectors.groupingBy(item -> runs.within(item.ref(), span.apply(item))
                            .getFirst()
                            .state()
                            .lot()));
            Map<IssuedItem, String> labels = new HashMap<>();
            lots.labels(byLot.keySet())
                    .forEach((lot, label) ->
                            byLot.getOrDefault(lot, List.of()).forEach(item -> labels.put(item, label)));
            return labels;
        });
    }

    /** Those of all lots of a product. */
    List<String> labelsOf(OrganisationId brand, String product) {
        return unitOfWork.readDatabaseOf(
                brand, () -> lots.of(product).stream().map(ProductionLot::label).toList());
    }
}
