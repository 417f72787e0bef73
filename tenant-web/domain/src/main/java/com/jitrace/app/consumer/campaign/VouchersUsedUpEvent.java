package com.jitrace.app.consumer.campaign;

import com.jitrace.app.organisation.event.DomainEvent;

/** A campaign has no vouchers left. */
public record VouchersUsedUpEvent(String campaign, String title, int given, long at) implements DomainEvent {
    public static final String TYPE = "vouchers.used-up";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return campaign + " " + given + " " + at;
    }
}
