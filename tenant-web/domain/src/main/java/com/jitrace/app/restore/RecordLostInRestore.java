package com.jitrace.app.restore;

/**
 * What a newer chain had beyond the backup.
 *
 * @param type of the entries, like "sell"
 * @param subject the goods or the partner; "" for the organisation's own counted entries
 * @param at of the last entry, in milliseconds since 1970
 */
public record RecordLostInRestore(String type, long entries, String subject, long at, State state) {
    public enum State {
        /** The chain refused its repetition, as for goods that are younger than the backup. */
        REFUSED,
        PENDING,
        REPEATED,
        /** The restored chain has taken it over. */
        KEPT,
        MISSING
    }

    public boolean stands() {
        return state == State.REPEATED || state == State.KEPT;
    }
}
