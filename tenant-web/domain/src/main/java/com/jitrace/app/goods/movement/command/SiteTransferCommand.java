package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;

/** Moves goods to another site of the organisation that holds them: a shipment to itself and its receipt, both at the new place. */
public record SiteTransferCommand(GoodsSelection goods, PlaceInput to) implements MovementCommand {}
