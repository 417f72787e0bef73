package com.jitrace.app.goods.custody;

import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.List;

/** What an organisation may see of one item. */
public record VisibleItem(ItemState state, List<ItemEvent> journey, boolean recalled) {
    public VisibleItem {
        journey = List.copyOf(journey);
    }
}
