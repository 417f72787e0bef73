package com.jitrace.app.channel.alert;

/**
 * A finding that waits for a person's decision, or has had it. Times are milliseconds since 1970.
 *
 * @param partnerName or "" when the finding names no partner, or the brand itself
 * @param productName or ""
 * @param assignee the account that works on it, or ""
 * @param decision "" while it is open; {@link #ENDED} when its cause went away
 */
public record Alert(
        long id,
        AlertFinding finding,
        String partnerName,
        String productName,
        long openedAt,
        long changedAt,
        String assignee,
        String decision) {
    public static final String ENDED = "ENDED";

    public boolean isOpen() {
        return decision.isEmpty();
    }
}
