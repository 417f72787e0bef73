package com.jitrace.app.consumer.service;

import java.time.LocalDate;

/**
 * Work on an item.
 *
 * @param words "" once it is withdrawn
 * @param party of the workshop, or of the brand itself
 */
public record ItemServiceBookEntry(
        String id, ServiceKind kind, LocalDate day, String words, String party, String workshop, boolean withdrawn) {
    public enum ServiceKind {
        MAINTENANCE,
        REPAIR,
        INSPECTION
    }
}
