package com.jitrace.app.goods.context;

import com.jitrace.app.extension.PackItemView;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import java.util.List;

/**
 * Neighbouring items that their packs cannot tell apart.
 *
 * @param packs one for each enabled pack of their product's industry
 */
public record SimilarItemGroup(BatchRef ref, ItemStateRun run, List<PackItemView> packs) {
    /** Like {@code 7F3KQ/0-11}. */
    public String name() {
        return ref + "/" + run.first() + (run.count() > 1 ? "-" + run.last() : "");
    }
}
