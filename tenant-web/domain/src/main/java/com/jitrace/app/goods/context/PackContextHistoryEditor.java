package com.jitrace.app.goods.context;

import com.jitrace.spi.ItemContext;
import com.jitrace.spi.ProcessStep;
import java.util.List;
import java.util.stream.Stream;

/** Changes the history in a context. */
public final class PackContextHistoryEditor {
    private PackContextHistoryEditor() {}

    /** The item with these further steps. */
    public static ItemContext followedBy(ItemContext item, List<ProcessStep> later) {
        return with(
                item,
                item.status(),
                Stream.concat(item.steps().stream(), later.stream()).toList());
    }

    /** The item as it was before its newest step. */
    public static ItemContext beforeLast(ItemContext item, ItemContext.Status status) {
        return with(item, status, item.steps().subList(0, item.steps().size() - 1));
    }

    private static ItemContext with(ItemContext item, ItemContext.Status status, List<ProcessStep> steps) {
        return new ItemContext(
                item.product(),
                item.lot(),
                status,
                item.flags(),
                steps,
                item.passport(),
                item.settings(),
                item.now(),
                item.today());
    }
}
