package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The outermost set or product that a part is built into.
 *
 * @param mark the brand's mark of it, which holds for its parts too
 */
record OutermostAssembly(String name, GoodsMarkKind mark) {
    static final OutermostAssembly NONE = new OutermostAssembly("", GoodsMarkKind.NONE);

    private static final int LEVELS_MAX = 16;

    static OutermostAssembly around(
            VerdictFactQueries verdictFactQueries,
            ProductRepository productRepository,
            GoodsMarkRepository goodsMarkRepository,
            ReadModelQueries readModelQueries,
            IssuedItem part) {
        return Stream.iterate(
                        verdictFactQueries.useOf(part.ref(), part.index()),
                        Optional::isPresent,
                        inner -> inner.flatMap(use -> verdictFactQueries.useOf(use.parentRef(), use.parentIndex())))
                .limit(LEVELS_MAX)
                .flatMap(Optional::stream)
                .reduce((inner, outer) -> outer)
                .flatMap(use -> readModelQueries
                        .batch(use.parentRef())
                        .map(batch -> new OutermostAssembly(
                                String.join("", productRepository.names(List.of(batch.productId()))),
                                goodsMarkRepository.of(use.parentRef(), use.parentIndex(), batch.productId()))))
                .orElse(NONE);
    }
}
