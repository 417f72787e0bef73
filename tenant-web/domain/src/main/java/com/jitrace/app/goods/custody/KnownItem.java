package com.jitrace.app.goods.custody;

import com.jitrace.app.sync.readmodel.ItemEvent;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.List;

/** What an organisation may see of one item. */
public record KnownItem(ItemState state, List<ItemEvent> journey, boolean recalled) {
    public KnownItem {
        journey = List.copyOf(journey);
    }
}
