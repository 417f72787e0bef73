package com.jitrace.app.table;

import com.jitrace.app.limit.Slots;

/** The places for reading and checking large tables. */
public final class TableSlots {
    /** Tables that are in memory at the same time; a full one takes about 100 MB with its checks. */
    private static final int TABLES_MAX = 2;

    private static final long WAIT_MILLIS_MAX = 10_000;
    public static final Slots SLOTS = new Slots("tables", TABLES_MAX, WAIT_MILLIS_MAX);

    private TableSlots() {}
}
