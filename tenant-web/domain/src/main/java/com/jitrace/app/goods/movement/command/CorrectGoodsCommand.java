package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import java.util.List;
import java.util.Optional;

/**
 * Takes back the last step of some goods, and leaves the other goods of its record as they are.
 *
 * @param submissions one of which must have that step; without any, it must be a shipment of this organisation
 * @param notAfter a shipment that happened later is not meant; milliseconds since 1970
 */
public record CorrectGoodsCommand(
        GoodsSelection goods, List<Long> submissions, long notAfter, Optional<PlaceInput> where)
        implements MovementCommand {
    /** The code of the refusal that the goods have not left. */
    public static final String NO_SHIPMENT = "capture.no-shipment";
}
