package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.lot.LotDays;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import java.util.Optional;

/**
 * Marks items as products on the market; their codes were only issued before.
 *
 * @param lot the printed label of their production lot, up to 40 characters
 */
public record ReleaseGoods(Selection goods, Optional<String> lot, LotDays days, Optional<PlaceInput> where)
        implements MovementCommand {
    public ReleaseGoods(Selection goods, Optional<String> lot, Optional<PlaceInput> where) {
        this(goods, lot, LotDays.NONE, where);
    }

    public ReleaseGoods(Selection goods, Optional<PlaceInput> where) {
        this(goods, Optional.empty(), where);
    }

    public ReleaseGoods(Selection goods, String lot, Optional<PlaceInput> where) {
        this(goods, Optional.of(lot), where);
    }
}
