package com.jitrace.app.sync.readmodel;

import java.time.Duration;
import java.util.List;

/** The accounts in {@code rm_flow} that are no party. */
public final class FlowAccount {
    /** The source of released goods. */
    public static final String MADE = "made";

    /** The target of recorded sales. */
    public static final String SOLD = "sold";

    /** The target of items that were opened without a recorded sale. */
    public static final String OPENED = "opened";

    /** Counts the opening of an item whose sale is booked already. */
    public static final String OPENED_AFTER_SALE = "opened-after-sale";

    /** The accounts that goods reach when they leave the trade. */
    public static final List<String> OF_BUYERS = List.of(SOLD, OPENED, OPENED_AFTER_SALE);

    private static final long QUARTER_HOUR_MILLIS = Duration.ofMinutes(15).toMillis();

    private FlowAccount() {}

    /** The quarter of an hour under which a time is booked. Each time zone begins its days with one. */
    public static long quarterHour(long millis) {
        return Math.floorDiv(millis, QUARTER_HOUR_MILLIS);
    }
}
