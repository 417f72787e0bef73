package com.jitrace.app.sync.routing;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.MovementStatement;
import com.jitrace.chain.entry.OwnershipStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.gateway.CertifiedBlock;
import java.util.List;

/** The place of one certified statement: its block, its batch and its index in the batch. */
public record EntryPosition(long height, long time, CertifiedBlock.Batch batch, int place) {
    public Statement statement() {
        return batch.statements().get(place);
    }

    public PartyId author() {
        return new PartyId(batch.author());
    }

    public long leaf() {
        return batch.firstIndex() + 1 + place;
    }

    /** Batch id, colon, index; a correction names the entry like this. */
    public String entry() {
        return batch.batchId() + ":" + place;
    }

    /** The items that a movement or an owner's entry names; none if it names a unit, and for all other entries. */
    public List<BatchItems> looseItems() {
        if (statement() instanceof OwnershipStatement ownership) {
            return List.of(only(ownership.item()));
        }
        return statement() instanceof MovementStatement movement && movement.goods() instanceof EventGoods.Loose loose
                ? loose.items()
                : List.of();
    }

    /** The same, or the items that a packing names. */
    public List<BatchItems> namedItems() {
        return statement() instanceof PackingStatement packing
                ? packing.contents().items()
                : looseItems();
    }

    static BatchItems only(ItemReference item) {
        return new BatchItems(item.batch(), IndexRanges.of(item.index(), item.index()));
    }
}
