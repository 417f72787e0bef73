package com.jitrace.app.channel.flow;

/**
 * Unsold items that were checked outside the territory of the partner that held them. Each counts once.
 *
 * @param guessed those of them for which no consumer named such a place
 */
public record OutsideItems(long items, long guessed) {
    public static final OutsideItems NONE = new OutsideItems(0, 0);

    OutsideItems plus(OutsideItems more) {
        return new OutsideItems(items + more.items, guessed + more.guessed);
    }
}
