package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import java.util.List;

/**
 * The start of a trace.
 *
 * @param title the item, lot or batch as the user named it
 * @param lot id of the lot on the chain, or "" when the trace starts at items only
 * @param items the items named by it
 */
public record TraceOrigin(String title, String lot, List<Stretch> items) {
    /** Items first…last of a batch. */
    public record Stretch(String ref, ItemStateRun.Span span) {
        public int count() {
            return span.last() - span.first() + 1;
        }

        /** {@code 7F3KQ/12} or {@code 7F3KQ/12-19}. */
        public String name() {
            return ref + "/" + span.first() + (span.last() > span.first() ? "-" + span.last() : "");
        }
    }

    public TraceOrigin {
        items = List.copyOf(items);
    }

    public long count() {
        return items.stream().mapToLong(Stretch::count).sum();
    }

    public static TraceOrigin of(ItemSet items) {
        return new TraceOrigin(
                "",
                "",
                items.stretches().stream()
                        .map(some -> new Stretch(some.ref(), some.span()))
                        .toList());
    }

    public ItemSet pieces() {
        return ItemSet.of(items.stream()
                .map(some -> new ItemSet.Stretch(some.ref(), some.span()))
                .toList());
    }
}
