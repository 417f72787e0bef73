package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.lot.MaterialMeasureUnit;

/**
 * What everyone may see of the parts of one part number in an item. It has no code, lot, serial number or supplier's name.
 *
 * @param name of the part number
 * @param pieces that are in the item now, as a count of the unit; at least 1
 * @param builtIn when they were built in
 * @param used whether any was taken out of another sold item before
 * @param onSuppliersNotice whether it is held only because its supplier has reported a fault, so that the brand has decided nothing
 */
public record PublicPartView(
        String name,
        long pieces,
        BuiltIn builtIn,
        Maker maker,
        Condition condition,
        MaterialMeasureUnit unit,
        boolean used,
        boolean onSuppliersNotice) {
    /**
     * When the pieces were built in.
     *
     * @param first time of the block for the first piece, milliseconds since 1970, UTC
     * @param last the same for the last piece
     */
    public record BuiltIn(long first, long last) {}

    /** Who recorded the making of the pieces. Suppliers are not named, because their names are known only to their partners. */
    public enum Maker {
        /** Unknown, as for all counted pieces. */
        UNTOLD,
        BRAND,
        SUPPLIER,
        /** The brand made some, a supplier others. */
        BOTH;

        /** @param bits 1 = the brand, 2 = another party */
        static Maker of(int bits) {
            return values()[bits & 3];
        }
    }

    /** The worst condition among the pieces. */
    public enum Condition {
        IN_ORDER,
        /** The brand holds a piece or its lot back because of its quality. */
        HELD,
        /** A recall is in force for a piece, its lot, its batch or its part number. */
        RECALLED
    }

    /** New parts that are counted in pieces. */
    public PublicPartView(String name, long pieces, BuiltIn builtIn, Maker maker, Condition condition) {
        this(name, pieces, builtIn, maker, condition, MaterialMeasureUnit.PIECE, false, false);
    }

    public PublicPartView {
        if (pieces < 1) {
            throw new IllegalArgumentException("what is shown has a piece at least, not " + pieces);
        }
    }
}
