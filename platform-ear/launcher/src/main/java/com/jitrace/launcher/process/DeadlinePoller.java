package com.jitrace.launcher.process;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Polls a condition until a time limit; less often the longer it waits, because polling takes processor time from the awaited work. */
public final class DeadlinePoller {
    private static final long PAUSE_MILLIS_MIN = 50;
    private static final long PAUSE_MILLIS_MAX = 300;

    private DeadlinePoller() {}

    /** Returns true as soon as the condition holds, false if the time is over or the thread is interrupted. */
    public static boolean await(Duration longest, BooleanSupplier condition) {
        long begun = System.nanoTime();
        long end = begun + longest.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end >= 0) {
                return false;
            }
            try {
                long waitedMillis = Duration.ofNanos(System.nanoTime() - begun).toMillis();
                Thread.sleep(Math.clamp(waitedMillis / 8, PAUSE_MILLIS_MIN, PAUSE_MILLIS_MAX));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
        return true;
    }
}
