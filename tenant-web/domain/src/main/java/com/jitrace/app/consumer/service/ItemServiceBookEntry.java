package com.jitrace.app.consumer.service;

import com.jitrace.app.identifier.PartyId;
import java.time.LocalDate;

/**
 * Work on an item.
 *
 * @param words "" once it is withdrawn
 * @param party of the workshop, or of the brand itself
 */
public record ItemServiceBookEntry(
        String id, ServiceKind kind, LocalDate day, String words, PartyId party, String workshop, boolean withdrawn) {
    public enum ServiceKind {
        MAINTENANCE,
        REPAIR,
        INSPECTION
    }
}
