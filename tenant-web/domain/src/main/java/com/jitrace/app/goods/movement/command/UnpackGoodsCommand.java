package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import java.util.Optional;

/**
 * Takes items or inner units out of the unit that directly contains them.
 */
public record UnpackGoodsCommand(GoodsSelection contents, String unit, Optional<PlaceInput> where)
        implements MovementCommand {}
