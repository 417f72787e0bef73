package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import java.util.Optional;

/**
 * Releases a range of a batch of any length, in as many entries as it needs.
 */
public record ReleaseRangeCommand(GoodsSelection.Range items, Optional<PlaceInput> where) implements MovementCommand {}
