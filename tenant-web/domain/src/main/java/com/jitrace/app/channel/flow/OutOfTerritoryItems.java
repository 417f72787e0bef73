package com.jitrace.app.channel.flow;

/**
 * Unsold items that were checked outside the territory of the partner that held them. Each counts once.
 *
 * @param guessed those of them for which no consumer named such a place
 */
public record OutOfTerritoryItems(long items, long guessed) {
    public static final OutOfTerritoryItems NONE = new OutOfTerritoryItems(0, 0);

    OutOfTerritoryItems plus(OutOfTerritoryItems more) {
        return new OutOfTerritoryItems(items + more.items, guessed + more.guessed);
    }
}
