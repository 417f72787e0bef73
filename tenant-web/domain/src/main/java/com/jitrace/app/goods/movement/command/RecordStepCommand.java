package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import java.util.Optional;

/**
 * Records a business step of an industry pack, such as cooling or a repair.
 *
 * @param step {@code pack.step}
 * @param at when it was made, in milliseconds since 1970; empty for now
 */
public record RecordStepCommand(GoodsSelection goods, String step, Optional<PlaceInput> where, Optional<Long> at)
        implements MovementCommand {

    public RecordStepCommand(GoodsSelection goods, String step, Optional<PlaceInput> where) {
        this(goods, step, where, Optional.empty());
    }
}
