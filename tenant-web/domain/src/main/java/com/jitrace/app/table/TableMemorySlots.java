package com.jitrace.app.table;

import com.jitrace.app.limit.MemoryWorkSlots;

/** The places for reading and checking tables. */
public final class TableMemorySlots {
    /** What is reserved for a table with its checks. */
    public static final long TABLE_HEAP_BYTES = 128L << 20;

    /** Tables that requests have in memory at the same time. */
    private static final int TABLES_MAX = 2;

    private static final long WAIT_MILLIS_MAX = 10_000;
    public static final MemoryWorkSlots SLOTS = new MemoryWorkSlots("tables", TABLES_MAX, WAIT_MILLIS_MAX);

    /** For reading small files, which so never wait for a large one. */
    public static final MemoryWorkSlots SMALL_SLOTS = new MemoryWorkSlots("small tables", TABLES_MAX, WAIT_MILLIS_MAX);

    private TableMemorySlots() {}
}
