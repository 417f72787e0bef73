package com.jitrace.app.channel.alert;

import com.jitrace.app.identifier.PartyId;

/**
 * A finding that waits for a person's decision, or has had it. Times are milliseconds since 1970.
 *
 * @param partnerName or "" when the alert names no partner, or the brand itself
 * @param withheldName of the partner of an {@linkplain AlertFinding#uncorroborated uncorroborated} finding that nobody has taken up; otherwise ""
 * @param productName or ""
 * @param productUnit in which its items are counted, or ""
 * @param assignee the account that works on it, or ""
 * @param decision "" while it is open; {@link #ENDED} when its cause went away
 */
public record Alert(
        long id,
        AlertFinding finding,
        String partnerName,
        String withheldName,
        String productName,
        String productUnit,
        long openedAt,
        long changedAt,
        String assignee,
        String decision) {
    public static final String ENDED = "ENDED";

    public boolean withholdsPartner() {
        return !withheldName.isEmpty();
    }

    /** The party that the alert names, or "". */
    public PartyId partner() {
        return withholdsPartner() ? PartyId.NONE : finding.partner();
    }

    public boolean isOpen() {
        return decision.isEmpty();
    }
}
