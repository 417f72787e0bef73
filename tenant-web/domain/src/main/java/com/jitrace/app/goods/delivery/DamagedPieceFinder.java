package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.sync.readmodel.Run;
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
    List<BlockedGoods> among(List<BrandShare> shares) {
        Pieces wanted = shares.stream()
                .flatMap(share -> share.items().stream())
                .map(items -> Pieces.of(items.ranges().ranges().stream()
                        .map(range -> new Pieces.Stretch(items.batch(), new Run.Span(range.first(), range.last())))
                        .toList()))
                .reduce(Pieces.NONE, Pieces::or);
        return deliveryReportRepository.reported(DeliveryReport.Kind.DAMAGED, wanted).stretches().stream()
                .map(some -> BlockedGoods.of(
                        BlockReason.DAMAGED,
                        NamedGoods.items(
                                some.ref(), some.span().first(), some.span().last()),
                        ""))
                .toList();
    }
}
