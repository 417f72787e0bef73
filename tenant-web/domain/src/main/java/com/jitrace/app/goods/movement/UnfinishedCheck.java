package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.NamedGoods;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.sync.readmodel.Run;
import com.jitrace.app.sync.readmodel.Units;
import com.jitrace.chain.entry.Goods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.hibernate.Session;

/** Keeps a brand's unfinished items from being shipped or sold, loose or packed. */
@ApplicationScoped
class UnfinishedCheck {
    private final UnfinishedGoods unfinished;

    @Inject
    UnfinishedCheck(UnfinishedGoods unfinished) {
        this.unfinished = unfinished;
    }

    List<BlockedGoods> of(Session session, CheckingGoods.Step step) {
        if (!Set.of("ship", "sell").contains(step.act())) {
            return List.of();
        }
        Map<String, BitSet> named = new TreeMap<>();
        for (BrandShare share : step.shares().stream().filter(BrandShare::own).toList()) {
            share.items()
                    .forEach(some -> some.ranges()
                            .ranges()
                            .forEach(range -> named.computeIfAbsent(some.batch(), ref -> new BitSet())
                                    .set(range.first(), range.last() + 1)));
            if (share.goods() instanceof Goods.OfUnit unit) {
                new Units(session)
                        .contents(unit.unit())
                        .forEach(row -> named.computeIfAbsent(row.ref(), ref -> new BitSet())
                                .set(row.run().first(), row.run().last() + 1));
            }
        }
        return named.entrySet().stream()
                .flatMap(batch -> unfinished
                        .among(
                                session,
                                step.act(),
                                batch.getKey(),
                                new Run.Span(
                                        batch.getValue().nextSetBit(0),
                                        batch.getValue().length() - 1))
                        .entrySet()
                        .stream()
                        .filter(one -> batch.getValue().get(one.getKey()))
                        .map(one -> BlockedGoods.of(
                                one.getValue(), NamedGoods.items(batch.getKey(), one.getKey(), one.getKey()), "")))
                .toList();
    }
}
