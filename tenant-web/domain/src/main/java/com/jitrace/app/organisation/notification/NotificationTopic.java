package com.jitrace.app.organisation.notification;

import java.util.Optional;

/** What a notification for a group of people is about. The names are stored. */
public enum NotificationTopic {
    ALERTS,
    QUALITY,
    SUPPLY,
    ADMINISTRATION;

    /** Empty for what concerns security, and for alerts that can wait for the daily mail. */
    static Optional<NotificationTopic> of(String kind) {
        return switch (kind.split("\\.")[0]) {
            case "security", "ownkey", "support" -> Optional.empty();
            case "alert", "case", "dispute-opened", "transport", "workshop" ->
                Optional.of(ALERTS).filter(topic -> !kind.equals(Notification.DAILY_ALERT));
            case "quality", "recall", "pack", "repair" -> Optional.of(QUALITY);
            case "supply" -> Optional.of(kind.equals("supply.customer-recalled") ? QUALITY : SUPPLY);
            case "part", "despatch", "print", "partner", "partnership" -> Optional.of(SUPPLY);
            default -> Optional.of(ADMINISTRATION);
        };
    }
}
