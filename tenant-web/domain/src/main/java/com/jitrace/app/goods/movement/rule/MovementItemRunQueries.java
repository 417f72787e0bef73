package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.outcome.ItemRangeOrUnit;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.Function;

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
        return among(shares, condition, itemRunRepository::where);
    }

    /** @param condition on the run {@code r} */
    List<ItemRangeOrUnit> releasedWhere(List<SelectionBrandShare> shares, Sql condition) {
        return among(shares, Sql.of("r.status = 'released' AND ?", condition), itemRunRepository::unmarkedWhere);
    }

    private static List<ItemRangeOrUnit> among(
            List<SelectionBrandShare> shares, Sql condition, Function<Sql, List<ItemRun>> query) {
        ItemSet named = ItemSet.ofItems(
                shares.stream().flatMap(share -> share.items().stream()).toList());
        List<ItemSet.Stretch> found = query.apply(Sql.of("r.ref IN (?) AND ?", named.refs(), condition)).stream()
                .map(row -> new ItemSet.Stretch(row.ref(), row.run().span()))
                .toList();
        return ItemSet.of(found).and(named).stretches().stream()
                .map(some -> ItemRangeOrUnit.items(
                        some.ref(), some.span().first(), some.span().last()))
                .toList();
    }

    List<ItemRangeOrUnit> notReleased(List<SelectionBrandShare> shares) {
        return where(shares, Sql.of("r.status = 'issued'"));
    }

    List<ItemRangeOrUnit> inRecalledLots(List<SelectionBrandShare> shares) {
        return where(shares, Sql.of("r.lot IN (?)", ItemQueries.recalledLots()));
    }
}
