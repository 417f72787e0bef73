package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.lot.LotDays;
import com.jitrace.app.goods.selection.Selection;

/**
 * Names the production lot of items that are released already, wherever they are.
 *
 * @param lot its printed label
 * @param days that the lot gets if it lacks them
 */
public record NameLot(Selection goods, String lot, LotDays days) implements MovementCommand {
    public NameLot(Selection goods, String lot) {
        this(goods, lot, LotDays.NONE);
    }
}
