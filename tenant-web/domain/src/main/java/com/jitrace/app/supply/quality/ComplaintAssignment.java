package com.jitrace.app.supply.quality;

import java.time.LocalDate;
import java.util.Optional;

/**
 * Who complained about the goods of a notice, and who follows it up until when. What is not given is "".
 *
 * @param customer as typed, because a consumer or a customer's customer can complain too
 * @param ownerId of an account
 * @param team the other people who work on it
 */
public record ComplaintAssignment(
        String customer, String ownerId, String ownerName, String team, Optional<LocalDate> due) {
    public static final ComplaintAssignment NONE = new ComplaintAssignment("", "", "", "", Optional.empty());
    public static final int CUSTOMER_CHARACTERS_MAX = 200;
    public static final int TEAM_CHARACTERS_MAX = 500;

    /** Like 2027-01-31, or "". */
    public String dueText() {
        return due.map(LocalDate::toString).orElse("");
    }
}
