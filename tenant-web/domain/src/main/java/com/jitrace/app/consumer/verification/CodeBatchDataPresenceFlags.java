package com.jitrace.app.consumer.verification;

import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.delivery.MissingGoodsQueries;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.goods.supplied.SupplyLinkRepository;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.List;

/**
 * Which of the brand's own tables have something about a batch. Most batches have nothing, so their verdicts ask none of them.
 *
 * @param homeCountries those of the brand's own sites, with blanks between them
 */
record CodeBatchDataPresenceFlags(
        boolean anyMissing,
        boolean anyMarked,
        boolean anyDoubted,
        boolean anySupplied,
        boolean anyConfirmed,
        boolean territoryHidden,
        String homeCountries) {

    boolean isMissing(MissingGoodsQueries missingGoodsQueries, IssuedItem item, ItemState state) {
        return anyMissing && missingGoodsQueries.contains(item.ref(), item.index(), state);
    }

    GoodsMarkKind mark(GoodsMarkRepository goodsMarkRepository, IssuedItem item) {
        return anyMarked ? goodsMarkRepository.of(item.ref(), item.index(), item.productId()) : GoodsMarkKind.NONE;
    }

    boolean isSupplied(SupplyLinkRepository supplyLinkRepository, IssuedItem item, ItemState state) {
        return anySupplied
                && state.status().equals(ItemState.SOLD)
                && supplyLinkRepository.standInOf(item.ref(), item.index()).isPresent();
    }

    List<String> homes() {
        return homeCountries.isEmpty() ? List.of() : List.of(homeCountries.split(" "));
    }
}
