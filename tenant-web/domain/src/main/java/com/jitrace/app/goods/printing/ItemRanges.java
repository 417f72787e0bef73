package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.IndexRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Stores and divides sets of items of one batch, which may be larger and more scattered than one entry allows. */
final class ItemRanges {
    /** So many ranges fit into the bytes of an entry also with the longest numbers. */
    private static final int PORTION_RANGES_MAX = 1_500;

    private ItemRanges() {}

    /** Like 0-9,12. */
    static String text(ItemSet items) {
        return items.isEmpty() ? "" : items.items().getFirst().ranges().toString();
    }

    static ItemSet parse(BatchRef ref, String text) {
        return ItemSet.ofItems(Stream.of(text.split(",", -1))
                .filter(range -> !range.isEmpty())
                .map(range -> new BatchItems(ref.value(), IndexRanges.parse(range)))
                .toList());
    }

    /** Each fits into one entry. */
    static List<GoodsSelection.OfRanges> portions(ItemSet items) {
        List<List<GoodsSelection.Range>> portions = new ArrayList<>();
        int room = 0;
        for (ItemNumberRange stretch : items.stretches()) {
            int first = stretch.first();
            while (first <= stretch.last()) {
                if (room == 0 || portions.getLast().size() == PORTION_RANGES_MAX) {
                    portions.add(new ArrayList<>());
                    room = ChainLimits.ENTRY_ITEMS_MAX;
                }
                int taken = Math.min(room, stretch.last() - first + 1);
                portions.getLast().add(new GoodsSelection.Range(stretch.ref(), first, first + taken - 1));
                first += taken;
                room -= taken;
            }
        }
        return portions.stream().map(GoodsSelection.OfRanges::new).toList();
    }
}
