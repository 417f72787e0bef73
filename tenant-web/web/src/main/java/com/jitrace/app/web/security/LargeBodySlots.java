package com.jitrace.app.web.security;

import com.jitrace.app.limit.MemoryWorkSlots;
import com.jitrace.app.limit.ReadMemoryBudget;

/**
 * Slots for requests that bring a photo or a table. Such a body is in memory while it waits for the slot of its work, so the number of bodies needs
 * a limit of its own. Visitors have other slots than signed-in callers, and cannot keep those out.
 */
final class LargeBodySlots {
    private static final long SMALL_BYTES_MAX = 512L << 10;
    private static final long HEAP_BYTES_PER_CALLER = 64L << 20;
    private static final long HEAP_BYTES_PER_VISITOR = 128L << 20;
    private static final long WAIT_MILLIS_MAX = 10_000;

    private final MemoryWorkSlots ofCallers;
    private final MemoryWorkSlots ofVisitors;

    LargeBodySlots(long heapBytes) {
        long spare = Math.max(1, heapBytes - ReadMemoryBudget.SERVER_BYTES);
        ofCallers = new MemoryWorkSlots(
                "large requests", (int) Math.ceilDiv(spare, HEAP_BYTES_PER_CALLER), WAIT_MILLIS_MAX);
        ofVisitors = new MemoryWorkSlots(
                "large requests of visitors", (int) Math.ceilDiv(spare, HEAP_BYTES_PER_VISITOR), WAIT_MILLIS_MAX);
    }

    /** Waits for a slot if the request needs one; throws {@link com.jitrace.app.limit.NoFreeSlotException}. */
    MemoryWorkSlots.Slot admit(HttpRequestGuardInput asked, long bodyBytesMax, boolean signedIn) {
        if (!isLarge(asked, bodyBytesMax)) {
            return () -> {};
        }
        return signedIn ? ofCallers.take() : ofVisitors.take();
    }

    private static boolean isLarge(HttpRequestGuardInput asked, long limit) {
        // documents and videos go to a file while they come
        if (asked.reads() || limit == RequestBodySizeRule.MEDIA_BYTES_MAX) {
            return false;
        }
        return asked.contentLength() < 0
                ? limit > RequestBodySizeRule.FORM_BYTES_MAX
                : asked.contentLength() > SMALL_BYTES_MAX;
    }
}
