package com.jitrace.app.limit;

/** All slots for a kind of work stayed taken, so nothing was done. REST answers 503, a page shows a sentence. */
public final class NoFreeSlotException extends RuntimeException {
    /** When the client should try again. */
    public static final int RETRY_AFTER_SECONDS = 5;

    private static final long serialVersionUID = 1L;

    public NoFreeSlotException(int slots, long waitMillisMax) {
        super("all " + slots + " slots stayed taken for " + waitMillisMax + " ms");
    }
}
