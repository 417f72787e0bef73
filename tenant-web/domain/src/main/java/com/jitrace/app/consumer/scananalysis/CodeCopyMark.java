package com.jitrace.app.consumer.scananalysis;

/** What the brand has said about a code's checks. */
public enum CodeCopyMark {
    NONE,
    /** The code is on more than one item. */
    COPIED,
    /** The code is on a photo, a sample or a display piece, so its checks prove nothing. */
    SHOWN_IN_PUBLIC,
    /** The checks so far have an honest cause. The score restarts. */
    EXPLAINED;

    /** Whether further checks can tell the brand anything new. */
    public boolean isWatched() {
        return this == NONE || this == EXPLAINED;
    }
}
