package com.jitrace.app.goods.movement.rule;

import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.chain.entry.BatchItems;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Finds items that a buyer has registered. Their status in the read model is "sold", but no shop can take them back until the owner gives them up. */
@Dependent
class OwnedPieceQueries {

    private final Session session;

    @Inject
    OwnedPieceQueries(Session session) {
        this.session = session;
    }

    List<BlockedGoods> among(List<BrandShare> shares) {
        return shares.stream()
                .flatMap(share -> share.items().stream())
                .flatMap(some -> among(some))
                .toList();
    }

    private Stream<BlockedGoods> among(BatchItems some) {
        return Sql.of(
                        "SELECT first_index FROM rm_event WHERE ref = ? AND act IN ('claim', 'renounce', 'void') AND first_index BETWEEN ? AND ?"
                                + " GROUP BY first_index HAVING SUM(act = 'claim') > SUM(act <> 'claim')",
                        some.batch(),
                        some.ranges().ranges().getFirst().first(),
                        some.ranges().last())
                .list(session, row -> row.getInt("first_index"))
                .stream()
                .filter(some.ranges()::contains)
                .map(index -> BlockedGoods.of(BlockReason.OWNED, NamedGoods.items(some.batch(), index, index), ""));
    }
}
