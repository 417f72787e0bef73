package com.jitrace.app.channel.detection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.channel.casefacts.AlertItemRangeQueries;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Collectors;

/** Finds goods that were sold in spite of a hold, in the caller's transaction on the brand's database. The subject is the id of the hold. */
@Dependent
class HeldGoodsSaleDetector {

    private final AlertItemRangeQueries alertItemRangeQueries;
    private final AlertNameQueries alertNameQueries;

    @Inject
    HeldGoodsSaleDetector(AlertItemRangeQueries alertItemRangeQueries, AlertNameQueries alertNameQueries) {
        this.alertItemRangeQueries = alertItemRangeQueries;
        this.alertNameQueries = alertNameQueries;
    }

    List<AlertFinding> findings() {
        return alertItemRangeQueries.salesUnderHolds().stream()
                .collect(Collectors.groupingBy(AlertItemRangeQueries.HeldSale::cause))
                .values()
                .stream()
                .flatMap(sales ->
                        alertNameQueries
                                .product(sales.getFirst().ref())
                                .map(product -> finding(product, sales))
                                .stream())
                .toList();
    }

    /** It names a partner only if that has made all the sales. */
    private AlertFinding finding(ProductId product, List<AlertItemRangeQueries.HeldSale> sales) {
        AlertItemRangeQueries.HeldSale first = sales.getFirst();
        ItemSet items = ItemSet.of(sales.stream()
                .map(sale -> new ItemNumberRange(sale.ref(), sale.firstIndex(), sale.lastIndex()))
                .toList());
        boolean oneSeller = sales.stream().allMatch(sale -> sale.holder().equals(first.holder()));
        List<String> places = sales.stream()
                .map(AlertItemRangeQueries.HeldSale::places)
                .filter(AreaHierarchy::known)
                .distinct()
                .toList();
        return new AlertFinding(
                AlertKind.HELD_GOODS_SOLD,
                first.cause(),
                AlertStrength.STRONG,
                oneSeller ? alertNameQueries.partner(first.holder()) : PartyId.NONE,
                new AlertFinding.Goods(product, "", items.refs().size() == 1 ? first.ref() : BatchRef.NONE, -1),
                new AlertFinding.Extent(items.count(), 1, places),
                List.of());
    }
}
