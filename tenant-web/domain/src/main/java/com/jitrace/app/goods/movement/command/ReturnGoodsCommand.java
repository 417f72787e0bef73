package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import java.util.Optional;

/**
 * Takes back sold items, which can then be sold again.
 */
public record ReturnGoodsCommand(GoodsSelection goods, Optional<PlaceInput> where) implements MovementCommand {}
