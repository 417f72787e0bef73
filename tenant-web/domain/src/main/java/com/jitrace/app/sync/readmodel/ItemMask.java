package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.BitSet;

/** Lets the database skip the rows between scattered items, which is much cheaper than sending them. */
final class ItemMask {
    private ItemMask() {}

    /**
     * The condition that a row is about one of these items, or about a range, which the caller must compare itself.
     *
     * @param items indices in a batch, at least one
     */
    static Sql mayOverlap(String firstColumn, String lastColumn, BitSet items) {
        int lowest = items.nextSetBit(0);
        Sql first = Sql.of(firstColumn);
        Sql bit = Sql.of("(? - ?)", first, lowest);
        return Sql.of(
                "(? > ? OR ? >= 0 AND (ASCII(SUBSTRING(?, (? >> 3) + 1, 1)) >> (? & 7)) & 1)",
                Sql.of(lastColumn),
                first,
                bit,
                items.get(lowest, items.length()).toByteArray(),
                bit,
                bit);
    }
}
