package com.jitrace.app.limit;

/**
 * The part of the heap in which files and request bodies are read. Each reader reserves what its input can take before it takes it, so that
 * readers of all kinds together fit into the heap. Reserve outside a transaction, and never while you hold another reservation.
 */
public final class ReadMemoryBudget {
    /** The heap that the server needs for itself, its caches, small requests and the bodies that wait. */
    public static final long SERVER_BYTES = 200L << 20;

    /** So little is not reserved, and so never waits for a large file. The slots of each reader bound how often it is taken. */
    public static final long SMALL_BYTES_MAX = 8L << 20;

    private static final long MEBIBYTE = 1L << 20;
    private static final long WAIT_MILLIS_MAX = 10_000;

    private static final int MEBIBYTES =
            (int) Math.max(1, (Runtime.getRuntime().maxMemory() - SERVER_BYTES) / MEBIBYTE);

    /** For an owner that holds no other reservation. */
    private static final int SPARE_MEBIBYTES = MEBIBYTES / 10;

    /** One slot is one mebibyte. */
    public static final MemoryWorkSlots SLOTS = new MemoryWorkSlots(
            "mebibytes for reading",
            MEBIBYTES - SPARE_MEBIBYTES,
            SPARE_MEBIBYTES,
            MemoryWorkSlots.WAITING_MAX,
            WAIT_MILLIS_MAX);

    private ReadMemoryBudget() {}

    /** For a request. Throws {@link NoFreeSlotException} when the memory does not become free in time. A reader that asks for more than there is works alone. */
    public static MemoryWorkSlots.Slot reserve(long bytes) {
        return bytes <= SMALL_BYTES_MAX ? () -> {} : SLOTS.take(mebibytes(bytes));
    }

    /** For background work, which waits as long as it takes. */
    public static MemoryWorkSlots.Slot await(long bytes) {
        return bytes <= SMALL_BYTES_MAX ? () -> {} : SLOTS.await(mebibytes(bytes));
    }

    /** Gives back what a reservation has beyond these bytes. */
    public static void shrink(MemoryWorkSlots.Slot reservation, long bytes) {
        if (reservation instanceof MemoryWorkSlots.Taken taken) {
            taken.keepAtMost(mebibytes(bytes));
        }
    }

    /** Whether this server could ever reserve so much. */
    public static boolean isEnoughFor(long bytes) {
        return bytes <= SMALL_BYTES_MAX || bytes <= bytes();
    }

    /** All of it, reserved or not. */
    public static long bytes() {
        return SLOTS.count() * MEBIBYTE;
    }

    private static int mebibytes(long bytes) {
        return (int) Math.min(SLOTS.count(), Math.ceilDiv(bytes, MEBIBYTE));
    }
}
