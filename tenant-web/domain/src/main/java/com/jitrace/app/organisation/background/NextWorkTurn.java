package com.jitrace.app.organisation.background;

import java.time.Duration;
import java.util.Optional;

/**
 * When an organisation needs another turn.
 *
 * @param pause empty if it needs none until it is woken
 */
public record NextWorkTurn(Optional<Duration> pause) {
    public static final NextWorkTurn WHEN_WOKEN = new NextWorkTurn(Optional.empty());
    public static final NextWorkTurn AT_ONCE = after(Duration.ZERO);

    /** Parks the work: it holds no thread until the pause is over or it is woken. */
    public static NextWorkTurn after(Duration pause) {
        return new NextWorkTurn(Optional.of(pause));
    }

    public static NextWorkTurn atOnceIf(boolean workIsLeft) {
        return workIsLeft ? AT_ONCE : WHEN_WOKEN;
    }
}
