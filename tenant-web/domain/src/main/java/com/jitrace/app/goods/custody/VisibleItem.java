package com.jitrace.app.goods.custody;

import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.List;

/** What an organisation may see of one item. */
public record VisibleItem(ItemState state, List<ItemJourneyStep> journey, boolean recalled) {
    public VisibleItem {
        journey = List.copyOf(journey);
    }
}
