package com.jitrace.app.goods.movement.command;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.PartyId;
import java.util.Optional;

/**
 * Ships items, or units with their contents, to a party, which must then receive them. When all items of a case or pallet are named, it is
 * shipped as a whole.
 */
public record ShipGoodsCommand(
        GoodsSelection goods,
        PartyId toParty,
        Optional<PlaceInput> where,
        PartialCase partialCase,
        DespatchAdvice advice)
        implements MovementCommand {
    /** What to do with a case when only some of its items are named. */
    public enum PartialCase {
        /** Record nothing and name the cases. */
        ASK,
        /** Ship the case with all its contents. */
        WHOLE,
        /** Take the items out of the case. */
        PIECES
    }

    public ShipGoodsCommand(GoodsSelection goods, PartyId toParty, Optional<PlaceInput> where) {
        this(goods, toParty, where, PartialCase.PIECES);
    }

    public ShipGoodsCommand(
            GoodsSelection goods, PartyId toParty, Optional<PlaceInput> where, PartialCase partialCase) {
        this(goods, toParty, where, partialCase, DespatchAdvice.NONE);
    }

    public ShipGoodsCommand with(DespatchAdvice papers) {
        return new ShipGoodsCommand(goods, toParty, where, partialCase, papers);
    }
}
