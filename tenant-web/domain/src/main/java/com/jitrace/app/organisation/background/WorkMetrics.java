package com.jitrace.app.organisation.background;

/**
 * The state of one kind of work on this web node, and its totals since the start.
 *
 * @param running turns
 * @param waiting organisations that wait for a thread
 * @param parked organisations that wait for the end of a pause
 * @param lagMillis the longest present wait for a thread
 */
public record WorkMetrics(
        int running, int waiting, int parked, long lagMillis, long turns, long failures, long busyMillis) {}
