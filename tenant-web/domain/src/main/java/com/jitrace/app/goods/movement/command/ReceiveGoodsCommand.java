package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import java.util.Optional;

/**
 * Receives goods that were shipped to this organisation.
 */
public record ReceiveGoodsCommand(GoodsSelection goods, Optional<PlaceInput> where) implements MovementCommand {}
