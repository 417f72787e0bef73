package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.selection.GoodsSelection;

/**
 * Names the production lot of items that are released already, wherever they are.
 *
 * @param lot its printed label
 * @param days that the lot gets if it lacks them
 */
public record NameLotCommand(GoodsSelection goods, String lot, LotDates days) implements MovementCommand {
    public NameLotCommand(GoodsSelection goods, String lot) {
        this(goods, lot, LotDates.NONE);
    }
}
