package com.jitrace.app.organisation.background;

import java.time.Duration;
import java.util.Optional;

/**
 * When an organisation needs another turn.
 *
 * @param pause empty if it needs none until it is woken
 */
public record NextTurn(Optional<Duration> pause) {
    public static final NextTurn WHEN_WOKEN = new NextTurn(Optional.empty());
    public static final NextTurn AT_ONCE = after(Duration.ZERO);

    /** Parks the work: it holds no thread until the pause is over or it is woken. */
    public static NextTurn after(Duration pause) {
        return new NextTurn(Optional.of(pause));
    }

    public static NextTurn atOnceIf(boolean workIsLeft) {
        return workIsLeft ? AT_ONCE : WHEN_WOKEN;
    }
}
