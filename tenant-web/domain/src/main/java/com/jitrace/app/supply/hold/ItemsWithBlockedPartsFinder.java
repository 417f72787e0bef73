package com.jitrace.app.supply.hold;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.CertifiedBatch;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.PartQueries.CodedContent;
import com.jitrace.app.sync.readmodel.PartQueries.CountedContent;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the items that contain held or recalled parts, at any level, in a session on their brand's database. A bit is an item's index in its batch. */
public final class ItemsWithBlockedPartsFinder {
    private static final int LEVELS_MAX = 10;

    /** The contents of items that are further apart are read by queries of their own. */
    private static final int NEAR_ITEMS_MAX = 256;

    /** The items with a held part, and those with a recalled one. */
    public record Found(BitSet held, BitSet recalled) {
        public boolean has(int index) {
            return held.get(index) || recalled.get(index);
        }

        private void add(int index, boolean isHeld, boolean isRecalled) {
            held.set(index, held.get(index) || isHeld);
            recalled.set(index, recalled.get(index) || isRecalled);
        }
    }

    private final ReadModelQueries readModelQueries;
    private final BlockedPartFinder blocked;
    private final PartQueries partQueries;

    public ItemsWithBlockedPartsFinder(
            PartQueries partQueries, ReadModelQueries readModelQueries, BlockedPartFinder blocked) {
        this.partQueries = partQueries;

        this.readModelQueries = readModelQueries;
        this.blocked = blocked;
    }

    public ItemsWithBlockedPartsFinder(
            BlockedPartFinder.Factory blockedPartsFactory, PartQueries partQueries, ReadModelQueries readModelQueries) {
        this(partQueries, readModelQueries, blockedPartsFactory.create(readModelQueries));
    }

    public Found inside(BatchRef ref, IndexSpan items) {
        return inside(ref, items, LEVELS_MAX);
    }

    /** Those that must stay where they are. Recalled items are left out: they cannot be sold anyway, and must be able to travel back. */
    public BitSet among(BatchRef ref, IndexSpan items) {
        Found inside = inside(ref, items);
        BitSet found = inside.held();
        found.or(inside.recalled());
        if (!found.isEmpty()) {
            found.andNot(own(ref, items).recalled());
        }
        return found;
    }

    /** The same for scattered items, like those of a case, and perhaps for some between them. */
    BitSet among(BatchRef ref, List<IndexSpan> spans) {
        BitSet found = new BitSet();
        IndexSpan.hulls(NEAR_ITEMS_MAX, spans).forEach(hull -> found.or(among(ref, hull)));
        return found;
    }

    /** The items in these ascending spans that are held themselves. The bits between the spans mean nothing. */
    BitSet held(BatchRef ref, List<IndexSpan> spans) {
        BitSet held = new BitSet();
        for (ItemStateRun run : ItemStateRun.within(
                readModelQueries.runs(ref, spans),
                spans.getFirst().first(),
                spans.getLast().last())) {
            blocked.held(ref, run).stream().forEach(bit -> held.set(run.first() + bit));
        }
        return held;
    }

    /**
     * All items around these parts. It goes up from the parts, so its cost does not depend on how many other items there are.
     *
     * @param lotsAndProducts whose counted pieces are blocked
     */
    ItemSet around(ItemSet parts, Set<String> lotsAndProducts) {
        ItemSet found = ItemSet.NONE;
        ItemSet level = directlyAround(parts)
                .or(ItemSet.of(partQueries.itemsWithPiecesOf(lotsAndProducts).stream()
                        .map(item -> new ItemNumberRange(new BatchRef(item.batch()), item.index(), item.index()))
                        .toList()));
        for (int depth = 0; depth < LEVELS_MAX && !level.isEmpty(); depth++) {
            found = found.or(level);
            level = directlyAround(level).without(found);
        }
        return found;
    }

    private ItemSet directlyAround(ItemSet parts) {
        Map<BatchRef, BitSet> items = new HashMap<>();
        for (BatchRef ref : parts.refs()) {
            BitSet indices = parts.indices(ref);
            partQueries.insideNow(ref, indices, (first, last, itemRef, item) -> {
                if (!indices.get(first, last + 1).isEmpty()) {
                    items.computeIfAbsent(itemRef, any -> new BitSet()).set(item);
                }
            });
        }
        return ItemSet.of(items);
    }

    private Found inside(BatchRef ref, IndexSpan items, int levels) {
        Found found = new Found(new BitSet(), new BitSet());

        if (levels == 0 || !partQueries.hasContents(ref)) {
            return found;
        }
        for (CountedContent some : partQueries.countedContents(ref, items)) {
            found.add(some.item(), blocked.isHeld(some.lot()), blocked.isRecalled(some.product(), some.lot()));
        }
        partQueries.codedContents(ref, items).stream()
                .collect(Collectors.groupingBy(CodedContent::ref))
                .forEach((partRef, parts) -> {
                    for (Found bad : List.of(own(partRef, hull(parts)), inside(partRef, hull(parts), levels - 1))) {
                        parts.forEach(some -> found.add(some.item(), any(bad.held(), some), any(bad.recalled(), some)));
                    }
                });
        return found;
    }

    /** The items that are held or recalled themselves. */
    public Found own(BatchRef ref, IndexSpan span) {
        Found found = new Found(new BitSet(), new BitSet());
        ProductId product =
                readModelQueries.batch(ref).map(CertifiedBatch::productId).orElse(ProductId.NONE);
        if (blocked.mayConcern(product, ref)) {
            for (ItemStateRun run : ItemStateRun.within(
                    readModelQueries.runs(ref, span.first(), span.last()), span.first(), span.last())) {
                blocked.held(ref, run).stream().forEach(bit -> found.held().set(run.first() + bit));
                blocked.recalled(product, ref, run).stream()
                        .forEach(bit -> found.recalled().set(run.first() + bit));
            }
        }
        return found;
    }

    private static boolean any(BitSet bits, CodedContent parts) {
        return !bits.get(parts.first(), parts.last() + 1).isEmpty();
    }

    private static IndexSpan hull(List<CodedContent> parts) {
        return new IndexSpan(
                parts.stream().mapToInt(CodedContent::first).min().orElseThrow(),
                parts.stream().mapToInt(CodedContent::last).max().orElseThrow());
    }

    /** Holds what each {@link ItemsWithBlockedPartsFinder} needs, so that its callers do not. */
    @Dependent
    public static class Factory {
        private final BlockedPartFinder.Factory blockedPartsFactory;
        private final PartQueries partQueries;

        @Inject
        Factory(BlockedPartFinder.Factory blockedPartsFactory, PartQueries partQueries) {
            this.blockedPartsFactory = blockedPartsFactory;
            this.partQueries = partQueries;
        }

        public ItemsWithBlockedPartsFinder create(ReadModelQueries readModelQueries) {
            return new ItemsWithBlockedPartsFinder(blockedPartsFactory, partQueries, readModelQueries);
        }

        public ItemsWithBlockedPartsFinder create(ReadModelQueries readModelQueries, BlockedPartFinder blocked) {
            return new ItemsWithBlockedPartsFinder(partQueries, readModelQueries, blocked);
        }
    }
}
