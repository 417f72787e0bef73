package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import java.util.Optional;

/**
 * Marks items as products on the market; their codes were only issued before.
 *
 * @param lot the printed label of their production lot, up to 40 characters
 */
public record ReleaseGoodsCommand(GoodsSelection goods, Optional<String> lot, LotDates days, Optional<PlaceInput> where)
        implements MovementCommand {
    public ReleaseGoodsCommand(GoodsSelection goods, Optional<String> lot, Optional<PlaceInput> where) {
        this(goods, lot, LotDates.NONE, where);
    }

    public ReleaseGoodsCommand(GoodsSelection goods, Optional<PlaceInput> where) {
        this(goods, Optional.empty(), where);
    }

    public ReleaseGoodsCommand(GoodsSelection goods, String lot, Optional<PlaceInput> where) {
        this(goods, Optional.of(lot), where);
    }
}
