package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;

/** Finds the items of some shares whose runs in the brand's database fit a condition. */
@Dependent
class MovementItemRunQueries {

    private final ItemRunRepository itemRunRepository;

    @Inject
    MovementItemRunQueries(ItemRunRepository itemRunRepository) {
        this.itemRunRepository = itemRunRepository;
    }

    /** @param condition on the lot of the run {@code r}, or on a status other than released and sold */
    List<ItemRangeOrUnit> where(List<SelectionBrandShare> shares, Sql condition) {
        ItemSet named = ItemSet.ofItems(
                shares.stream().flatMap(share -> share.items().stream()).toList());
        List<ItemNumberRange> found =
                itemRunRepository.where(Sql.of("r.ref IN (?) AND ?", named.refs(), condition)).stream()
                        .map(row -> ItemNumberRange.of(row.ref(), row.run().span()))
                        .toList();
        return ItemSet.of(found).and(named).stretches().stream()
                .map(some -> ItemRangeOrUnit.items(some.ref(), some.first(), some.last()))
                .toList();
    }

    List<ItemRangeOrUnit> notReleased(List<SelectionBrandShare> shares) {
        return where(shares, Sql.of("r.status = 'issued'"));
    }

    List<ItemRangeOrUnit> inRecalledLots(List<SelectionBrandShare> shares) {
        return where(shares, Sql.of("r.lot IN (?)", ItemQueries.recalledLots()));
    }

    List<ItemRangeOrUnit> inHeldLots(List<SelectionBrandShare> shares) {
        return where(shares, Sql.of("r.lot IN (SELECT target FROM part_hold WHERE scope = 'lot' AND lifted_at = 0)"));
    }
}
