package com.jitrace.app.goods.movement.step;

import com.jitrace.app.table.CellFormat;
import com.jitrace.app.text.DateTimeInput;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** When a movement may have happened. */
public final class MovementTimeLimits {
    private static final Duration LATE_REPORT_AGE_MAX = Duration.ofDays(20 * 365);

    /** A shop may close for weeks with sales left in its till. An even older time is more likely a wrong clock. */
    private static final Duration SALE_AGE_MAX = Duration.ofDays(90);
    /** An hour less than the validators allow, for the way to them. */
    public static final long AGE_MILLIS_MAX = com.jitrace.chain.entry.ChainLimits.EVENT_AGE_MILLIS_MAX - 3_600_000L;

    /** A spreadsheet's count of days, in a cell without a format. */
    private static final Pattern DAYS = Pattern.compile("[0-9]{5}(\\.[0-9]{1,20})?");

    /** A till that is online states a time too. Within this age, its buyer is taken to be at the counter still. */
    private static final Duration PRESENT_AGE_MAX = Duration.ofMinutes(1);

    private MovementTimeLimits() {}

    /** Whether a step with this time is over, and is only reported now. */
    public static boolean isPast(long millis, long now) {
        return now - millis > PRESENT_AGE_MAX.toMillis();
    }

    public static boolean isRecent(long millis, long now) {
        return millis <= now && millis >= now - AGE_MILLIS_MAX;
    }

    /** What a cell can mean. Of two meanings at most one is recent, since they lie weeks apart. */
    public static List<DateTimeInput> meanings(String cell) {
        return DateTimeInput.meanings(DAYS.matcher(cell).matches() ? CellFormat.date(Double.parseDouble(cell)) : cell);
    }

    /** Whether a step may have this time. If it is not recent, its entry has the present time and commits to the earlier one. */
    public static boolean fits(long at, long now, MovementAction action) {
        long ageMillisMax = isLateReport(action)
                ? LATE_REPORT_AGE_MAX.toMillis()
                : action instanceof MovementAction.Sell ? SALE_AGE_MAX.toMillis() : AGE_MILLIS_MAX;
        return at <= now && now - at <= ageMillisMax;
    }

    /** Whether the step may be years old. Dealers and test benches report late, and a workshop sees an item long after its sale. */
    public static boolean isLateReport(MovementAction action) {
        return action instanceof MovementAction.PackStep
                || (action instanceof MovementAction.Sell sale && sale.forPartner());
    }
}
