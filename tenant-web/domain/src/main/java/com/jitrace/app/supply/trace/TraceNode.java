package com.jitrace.app.supply.trace;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.text.ItemNumberRange;
import java.util.Optional;

/**
 * One stop of a trace: items of a batch, or counted pieces of a lot, with the entries that connect it to the previous stop.
 *
 * @param id from 0, in the order of the trace
 * @param before id of the previous stop; -1 for a start
 * @param depth steps from the start
 * @param in the entry that built one into the other; {@link InstalledPartRange.Deed#UNTOLD} for a start
 * @param out the entry that separated them again; leaf 0 while they are together
 */
public record TraceNode(
        int id, int before, int depth, Content content, InstalledPartRange.Deed in, InstalledPartRange.Deed out) {
    public sealed interface Content permits Items, Pieces, Sealed {
        long count();
    }

    /**
     * Items that this organisation may see.
     *
     * @param product name of the product, or ""
     * @param state of the first item
     * @param standings states of all items
     * @param maker party that recorded the making, or ""
     * @param lot its label, its id on the chain when the label is unknown, or ""
     * @param records number of records with measurements and documents that this organisation has
     */
    public record Items(
            ItemNumberRange items,
            String product,
            ItemState state,
            ItemStateCounts standings,
            PartyId maker,
            String lot,
            int records)
            implements Content {
        @Override
        public long count() {
            return items.count();
        }
    }

    /**
     * Counted pieces of a lot.
     *
     * @param lot its label, or its id on the chain
     * @param amount of a material, with its unit; the count is then rounded up
     */
    public record Pieces(String lot, String product, long count, Optional<String> amount) implements Content {}

    /** Items that exist according to the chain, but that this organisation may not see. */
    public record Sealed(long count) implements Content {}

    public boolean together() {
        return out.leaf() == 0;
    }
}
