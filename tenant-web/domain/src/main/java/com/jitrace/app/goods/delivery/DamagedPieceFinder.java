package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Pieces that were reported as damaged. They cannot be sold until their report is closed with the decision that they are good. */
@Dependent
class DamagedPieceFinder {

    private final DeliveryReportRepository deliveryReportRepository;

    @Inject
    DamagedPieceFinder(DeliveryReportRepository deliveryReportRepository) {
        this.deliveryReportRepository = deliveryReportRepository;
    }

    /** The damaged pieces among these, as obstacles for a sale; call it in a transaction of the seller. */
    List<MovementObstacle> among(List<SelectionBrandShare> shares) {
        ItemSet wanted = shares.stream()
                .flatMap(share -> share.items().stream())
                .map(items -> ItemSet.of(items.ranges().ranges().stream()
                        .map(range -> new ItemNumberRange(new BatchRef(items.batch()), range.first(), range.last()))
                        .toList()))
                .reduce(ItemSet.NONE, ItemSet::or);
        return deliveryReportRepository.reported(DamagedOrMissingGoodsReport.Kind.DAMAGED, wanted).stretches().stream()
                .map(some -> MovementObstacle.of(
                        MovementRefusalReason.DAMAGED,
                        ItemRangeOrUnit.items(some.ref(), some.first(), some.last()),
                        ""))
                .toList();
    }
}
