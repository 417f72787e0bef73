package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.mark.GoodsMark;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.PartUse;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.Run;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * The outermost set or product that a part is built into.
 *
 * @param mark the brand's mark of it, which holds for its parts too
 */
record WholeProduct(String name, GoodsMark mark) {
    static final WholeProduct NONE = new WholeProduct("", GoodsMark.NONE);

    private static final int LEVELS_MAX = 16;
    private static final int USES_MAX = 1_000;

    static WholeProduct around(Session session, ReadModelQueries readModelQueries, IssuedItem part) {
        return Stream.iterate(
                        use(session, part.ref(), part.index()),
                        Optional::isPresent,
                        inner -> inner.flatMap(use -> use(session, use.parentRef(), use.parentIndex())))
                .limit(LEVELS_MAX)
                .flatMap(Optional::stream)
                .reduce((inner, outer) -> outer)
                .flatMap(use -> readModelQueries.batch(session, use.parentRef())
                        .map(batch -> new WholeProduct(
                                String.join("", Catalogue.names(session, List.of(batch.productId()))),
                                new GoodsMarkRepository(session).of(use.parentRef(), use.parentIndex(), batch.productId()))))
                .orElse(NONE);
    }

    private static Optional<PartUse> use(Session session, String ref, int index) {
        return new PartQueries(session)
                .usesOf(ref, new Run.Span(index, index), USES_MAX).stream()
                        .filter(PartUse::inside)
                        .findFirst();
    }
}
