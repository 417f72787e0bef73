package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.sync.readmodel.InstalledPartRange;
import com.jitrace.app.text.ItemNumberRange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Breadth-first search over parts and parents, with limits. It knows no database and no permissions.
 *
 * @param steps in the order of the search; a step's {@code before} is an index into them, -1 for a start
 * @param more whether steps were left out because the page is full
 * @param deeper whether the search stopped at the deepest level
 */
record AssemblyGraphSearch(List<Step> steps, boolean more, boolean deeper) {
    /** Most levels of a search. */
    static final int DEPTH_MAX = 10;

    /** One stop: items or counted pieces. */
    record Step(int before, int depth, Found found) {}

    /** A part or parent of some items. */
    sealed interface Found permits Near, Counted {}

    /** Items with the entries that built them in and took them out; both are {@link InstalledPartRange.Deed#UNTOLD} for a start. */
    record Near(ItemNumberRange items, InstalledPartRange.Deed in, InstalledPartRange.Deed out) implements Found {}

    /** Counted pieces of a lot in an item. */
    record Counted(String lot, long pieces, MaterialMeasureUnit unit, InstalledPartRange.Deed in) implements Found {}

    /** Finds the parts or the parents of items. */
    interface Neighbours {
        /** One list for each range of items, with at most {@code foundMax} elements. */
        List<List<Found>> of(List<ItemNumberRange> level, int foundMax);
    }

    static AssemblyGraphSearch from(List<ItemNumberRange> start, Neighbours neighbours, int nodesMax) {
        List<Step> steps = new ArrayList<>();
        Set<ItemNumberRange> seen = new HashSet<>();
        List<Integer> level = new ArrayList<>();
        boolean more = start.size() > nodesMax;
        for (ItemNumberRange items : start.subList(0, Math.min(start.size(), nodesMax))) {
            seen.add(items);
            level.add(steps.size());
            steps.add(new Step(-1, 0, new Near(items, InstalledPartRange.Deed.UNTOLD, InstalledPartRange.Deed.UNTOLD)));
        }
        for (int depth = 1; depth <= DEPTH_MAX && !level.isEmpty() && !more; depth++) {
            List<ItemNumberRange> here = level.stream()
                    .map(i -> ((Near) steps.get(i).found()).items())
                    .toList();
            List<List<Found>> found = neighbours.of(here, nodesMax + 1);
            List<Integer> next = new ArrayList<>();
            for (int i = 0; i < here.size() && !more; i++) {
                for (Found one : found.get(i)) {
                    if (steps.size() >= nodesMax) {
                        more = true;
                        break;
                    }
                    steps.add(new Step(level.get(i), depth, one));
                    // a range that was found before is listed again, but not followed again
                    if (one instanceof Near near && seen.add(near.items())) {
                        next.add(steps.size() - 1);
                    }
                }
            }
            level = next;
        }
        boolean deeper = !level.isEmpty() && !more;
        return new AssemblyGraphSearch(List.copyOf(steps), more, deeper);
    }

    static ItemNumberRange part(InstalledPartRange use) {
        return ItemNumberRange.of(use.ref(), use.parts());
    }

    static ItemNumberRange parent(InstalledPartRange use) {
        return new ItemNumberRange(use.parentRef(), use.parentIndex(), use.parentIndex());
    }
}
