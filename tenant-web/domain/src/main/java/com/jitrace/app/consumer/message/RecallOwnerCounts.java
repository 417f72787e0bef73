package com.jitrace.app.consumer.message;

/**
 * How many owners a recall has reached. Owners have no accounts, so all figures count items; the last four count an item once, by its best outcome.
 *
 * @param registered recalled items that have an owner now
 * @param pushed a push service has accepted the message
 * @param mailed the mail server has accepted the letter
 */
public record RecallOwnerCounts(long registered, long pushed, long mailed, long waiting, long failed) {
    public long reached() {
        return pushed + mailed;
    }
}
