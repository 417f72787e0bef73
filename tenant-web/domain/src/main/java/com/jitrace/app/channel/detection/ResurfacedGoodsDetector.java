package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.consumer.scananalysis.CheckConcern;
import com.jitrace.app.consumer.scananalysis.CheckSightingRepository;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.mark.GoodsMarkDetails;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** Finds lost and stolen goods that have turned up, in the caller's transaction on the brand's database. The subject is the id of their mark. */
@Dependent
class ResurfacedGoodsDetector {

    private final AlertNameQueries alertNameQueries;
    private final AlertDetectionQueries alertDetectionQueries;
    private final GoodsMarkRepository goodsMarkRepository;

    @Inject
    ResurfacedGoodsDetector(
            AlertNameQueries alertNameQueries,
            AlertDetectionQueries alertDetectionQueries,
            GoodsMarkRepository goodsMarkRepository) {
        this.alertNameQueries = alertNameQueries;
        this.alertDetectionQueries = alertDetectionQueries;
        this.goodsMarkRepository = goodsMarkRepository;
    }

    /** They name no partner, because the one that expected the goods is not to blame. */
    List<AlertFinding> checked() {
        List<AlertFinding> findings = new ArrayList<>();
        for (GoodsMarkDetails loss : goodsMarkRepository.losses()) {
            CheckSightingRepository sightings =
                    alertDetectionQueries.sightingsOfMarkedGoods(loss.id()).with(CheckConcern.LOST);
            CheckSightingRepository.Sum sum = sightings.sum();
            if (sum.items() > 0) {
                findings.add(SightingFindingFactory.backedBy(
                        sightings,
                        finding(
                                AlertKind.LOST_GOODS_CHECKED,
                                loss,
                                PartyId.NONE,
                                sum.productId(),
                                SightingFindingFactory.extent(sightings))));
            }
        }
        return findings;
    }

    List<AlertFinding> recorded() {
        List<AlertFinding> findings = new ArrayList<>();

        for (GoodsMarkDetails loss : goodsMarkRepository.losses()) {
            List<AlertDetectionQueries.HandledItems> steps = alertDetectionQueries.handledLostItems(loss.id());
            if (!steps.isEmpty()) {
                ItemSet items = ItemSet.of(steps.stream()
                        .map(step -> new ItemNumberRange(step.ref(), step.firstIndex(), step.lastIndex()))
                        .toList());
                List<String> places = steps.stream()
                        .map(AlertDetectionQueries.HandledItems::places)
                        .filter(AreaHierarchy::known)
                        .distinct()
                        .toList();
                findings.add(finding(
                        AlertKind.LOST_GOODS_RECORDED,
                        loss,
                        alertNameQueries.partner(steps.getFirst().holder()),
                        items.refs().size() == 1
                                ? alertNameQueries
                                        .product(steps.getFirst().ref())
                                        .orElse(ProductId.NONE)
                                : ProductId.NONE,
                        new AlertFinding.Extent(items.count(), 1, places)));
            }
        }
        return findings;
    }

    private static AlertFinding finding(
            AlertKind kind, GoodsMarkDetails loss, PartyId partner, ProductId product, AlertFinding.Extent extent) {
        return new AlertFinding(
                kind,
                String.valueOf(loss.id()),
                AlertStrength.STRONG,
                partner,
                new AlertFinding.Goods(product, "", BatchRef.NONE, -1),
                extent,
                List.of(
                        new AlertFinding.Reason(
                                loss.mark() == GoodsMarkKind.STOLEN ? "marked-stolen" : "marked-lost", loss.title()),
                        new AlertFinding.Reason("marked-items", loss.items())));
    }
}
