package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.event.DomainEvent;
import org.jspecify.annotations.Nullable;

/**
 * A supplier's quality notice has reached the manufacturer.
 *
 * @param severity missing in the events of release 0.4
 */
public record QualityNoticeReceivedEvent(
        String notice,
        String supplierName,
        String about,
        @Nullable FaultSeverity severity) implements DomainEvent {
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
