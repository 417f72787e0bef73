package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.unit.UnitNumber;
import java.util.Optional;

/**
 * An item as a line has packed it.
 *
 * @param line in its file, or its place in the case; from 1
 */
record PackedItem(
        int line, Code code, UnitNumber inCase, Optional<UnitNumber> pallet, MovementAction.Release release) {}
