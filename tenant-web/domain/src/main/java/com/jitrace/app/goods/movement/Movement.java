package com.jitrace.app.goods.movement;

import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.chain.entry.AuthorisableAct;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * One or more similar steps, as the rules see them.
 *
 * @param where the place; of plain steps only packs are told the city
 * @param shares the goods, by brand. Plain steps name items, also for units. For assembly and disassembly the first is the item, and the others are
 *     its parts with codes. Counted pieces have no codes, so only the products and the count of their share have a meaning.
 * @param addressee the party to which a shipment goes, or ""
 * @param day of a sale, at its place
 */
public record Movement(
        Procedure procedure,
        AuthorisableAct act,
        Optional<PlaceInput> where,
        List<SelectionBrandShare> shares,
        PartyId addressee,
        Optional<LocalDate> day,
        MovementDetailsInput input) {

    /** How a movement comes about. All but the plain one check authorisation and custody in their own way before they are recorded. */
    public enum Procedure {
        /** Goods are released, packed, unpacked, shipped, received, sold or returned, one selection or a whole file at a time. */
        PLAIN,
        /** The expected pieces of a counted delivery are received. */
        COUNTED_RECEIPT,
        /** Pieces that were reported as missing or damaged are shipped, received or written off, or their shipment is corrected. */
        SETTLEMENT,
        /** An earlier record is corrected. */
        CORRECTION,
        /** Parts are received at a gate, or sent back from it. */
        GATE,
        /** Parts are built in, taken out, scrapped or counted, or a built item is released by its final check. */
        ASSEMBLY,
        /** The brand orders the shipment of goods that others hold, or names their lot, which counts as a release. */
        BRAND_ORDER
    }

    public Movement {
        shares = List.copyOf(shares);
    }

    public static Movement of(
            Procedure procedure, AuthorisableAct act, Optional<PlaceInput> where, List<SelectionBrandShare> shares) {
        return new Movement(procedure, act, where, shares, PartyId.NONE, Optional.empty(), MovementDetailsInput.NONE);
    }

    Movement to(PartyId party) {
        return new Movement(procedure, act, where, shares, party, day, input);
    }
}
