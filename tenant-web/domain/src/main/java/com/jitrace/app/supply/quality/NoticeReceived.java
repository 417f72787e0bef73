package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.event.DomainEvent;

/** A supplier's quality notice has reached the manufacturer. */
public record NoticeReceived(String notice, String supplierName, String about) implements DomainEvent {
    public static final String TYPE = "quality.notice-received";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return notice;
    }
}
