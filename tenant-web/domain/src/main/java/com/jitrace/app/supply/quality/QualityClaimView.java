package com.jitrace.app.supply.quality;

import java.time.LocalDate;

/**
 * A manufacturer's quality notice as sent to one supplier.
 *
 * @param partner the name of the other side
 * @param items this supplier's share of the goods, like "7F3KQ/0-99, 7F3KQ/120"
 * @param due the day by which the answer is wanted, UTC
 */
public record QualityClaimView(
        String id,
        String partner,
        String part,
        String items,
        DefectAndRemedyText fault,
        LocalDate due,
        State state,
        Reply reply) {

    /** It is settled when the manufacturer closes the notice. */
    public enum State {
        SENT,
        READ,
        ACCEPTED,
        DECLINED,
        SETTLED
    }

    /** What the supplier did last, and when; words and name are "" until it answers. */
    public record Reply(State state, String words, String byName, long at) {}

    public boolean awaitsAnswer() {
        return state == State.SENT || state == State.READ;
    }
}
