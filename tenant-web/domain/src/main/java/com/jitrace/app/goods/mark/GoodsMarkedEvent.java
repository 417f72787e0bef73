package com.jitrace.app.goods.mark;

import com.jitrace.app.organisation.event.DomainEvent;

/** A brand has set or lifted a mark of goods. */
public record GoodsMarkedEvent(String id) implements DomainEvent {
    public static final String TYPE = "private.goods-marked";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }
}
