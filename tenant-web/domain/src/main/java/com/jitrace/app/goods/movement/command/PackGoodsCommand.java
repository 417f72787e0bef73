package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import java.util.Optional;

/**
 * Packs items and units of one brand into a unit.
 *
 * @param unit id or known SSCC of an existing unit; empty for a new one
 * @param sscc the number on a new unit's label, if it has one; only its commitment reaches the chain
 */
public record PackGoodsCommand(
        GoodsSelection contents, Optional<String> unit, Optional<String> sscc, Optional<PlaceInput> where)
        implements MovementCommand {}
