package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.RunRepository;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.Function;

/** Finds the items of some shares whose runs in the brand's database fit a condition. */
@Dependent
class ShareRunQueries {

    private final RunRepository runRepository;

    @Inject
    ShareRunQueries(RunRepository runRepository) {
        this.runRepository = runRepository;
    }

    /** @param condition on the lot of the run {@code r}, or on a status other than released and sold */
    List<NamedGoods> where(List<BrandShare> shares, Sql condition) {
        return among(shares, condition, runRepository::where);
    }

    /** @param condition on the run {@code r} */
    List<NamedGoods> releasedWhere(List<BrandShare> shares, Sql condition) {
        return among(shares, Sql.of("r.status = 'released' AND ?", condition), runRepository::unmarkedWhere);
    }

    private static List<NamedGoods> among(List<BrandShare> shares, Sql condition, Function<Sql, List<ItemRun>> query) {
        Pieces named = Pieces.ofItems(
                shares.stream().flatMap(share -> share.items().stream()).toList());
        List<Pieces.Stretch> found = query.apply(Sql.of("r.ref IN (?) AND ?", named.refs(), condition)).stream()
                .map(row -> new Pieces.Stretch(row.ref(), row.run().span()))
                .toList();
        return Pieces.of(found).and(named).stretches().stream()
                .map(some -> NamedGoods.items(
                        some.ref(), some.span().first(), some.span().last()))
                .toList();
    }

    List<NamedGoods> notReleased(List<BrandShare> shares) {
        return where(shares, Sql.of("r.status = 'issued'"));
    }

    List<NamedGoods> inRecalledLots(List<BrandShare> shares) {
        return where(shares, Sql.of("r.lot IN (?)", ItemQueries.recalledLots()));
    }
}
