package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.Run;
import java.util.List;
import org.hibernate.Session;

/** Finds the items of some shares whose runs in the brand's database fit a condition. */
final class RunsOfShares {
    private RunsOfShares() {}

    /** @param condition on the run {@code r} */
    static List<NamedGoods> where(Session session, List<BrandShare> shares, Sql condition) {
        Pieces named = Pieces.ofItems(
                shares.stream().flatMap(share -> share.items().stream()).toList());
        List<Pieces.Stretch> found = Sql.of(
                        "SELECT r.ref, r.first_index, r.last_index FROM rm_run r WHERE r.ref IN (?) AND ?",
                        named.refs(),
                        condition)
                .list(session, row -> new Pieces.Stretch(row.getString(1), new Run.Span(row.getInt(2), row.getInt(3))));
        return Pieces.of(found).and(named).stretches().stream()
                .map(some -> NamedGoods.items(
                        some.ref(), some.span().first(), some.span().last()))
                .toList();
    }
}
