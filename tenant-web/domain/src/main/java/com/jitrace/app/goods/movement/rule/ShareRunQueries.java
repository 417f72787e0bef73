package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.RunRepository;
import java.util.List;
import java.util.function.Function;
import org.hibernate.Session;

/** Finds the items of some shares whose runs in the brand's database fit a condition. */
final class ShareRunQueries {
    private ShareRunQueries() {}

    /** @param condition on the lot of the run {@code r}, or on a status other than released and sold */
    static List<NamedGoods> where(Session session, List<BrandShare> shares, Sql condition) {
        return among(shares, condition, new RunRepository(session)::where);
    }

    /** @param condition on the run {@code r} */
    static List<NamedGoods> releasedWhere(Session session, List<BrandShare> shares, Sql condition) {
        return among(shares, Sql.of("r.status = 'released' AND ?", condition), new RunRepository(session)::unmarkedWhere);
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
}
