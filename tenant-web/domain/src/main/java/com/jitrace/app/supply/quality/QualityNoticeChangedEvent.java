package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.event.DomainEvent;

/** A quality notice that this organisation handles was written here, or has changed. */
public record QualityNoticeChangedEvent(String id, String notice, String about, Change change) implements DomainEvent {
    public static final String TYPE = "quality.notice-changed";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return id;
    }

    public enum Change {
        WRITTEN,
        /** A person has added goods to it. */
        WIDENED,
        /** A person has warned the customers, or given them the all-clear. */
        CUSTOMERS_TOLD,
        /** The supplier has sent other words. */
        REWORDED,
        /** It concerns fewer items, or another warning has replaced it. */
        NARROWED,
        ENDED
    }
}
