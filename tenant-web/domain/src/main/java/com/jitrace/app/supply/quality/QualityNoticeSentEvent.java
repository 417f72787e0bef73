package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.event.DomainEvent;

/** A supplier gave a quality notice for one manufacturer; {@code delivery} becomes the id of the notice there. */
public record QualityNoticeSentEvent(String delivery, String notice, String manufacturer) implements DomainEvent {
    public static final String TYPE = "quality.notice-given";

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public String key() {
        return delivery;
    }
}
