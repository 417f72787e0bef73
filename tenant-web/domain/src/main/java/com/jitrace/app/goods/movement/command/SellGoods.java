package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import java.util.Optional;

/**
 * Sells items, or all in a unit, to consumers, who see the city and the region.
 *
 * @param at the time of an earlier sale, in milliseconds since 1970
 */
public record SellGoods(Selection goods, PlaceInput where, Optional<Long> at) implements MovementCommand {
    public SellGoods(Selection goods, PlaceInput where) {
        this(goods, where, Optional.empty());
    }
}
