package com.jitrace.app.consumer.scananalysis;

/** How far a code's checks point to copies, in ascending order. */
public enum SuspicionLevel {
    NONE,
    /** Only the brand is told. */
    ALERT,
    /** The page says that many people have checked the code. It ends when the points have faded. */
    AMBER,
    /** The page says not to rely on the code. Only a person at the brand ends it. */
    RED
}
