package com.jitrace.app.governance.customer;

import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a brand used in one month of UTC.
 *
 * @param month like 2026-12
 * @param records the certified entries about its items, also those of partners and owners
 * @param checks the counted checks of consumers
 * @param storedBytes of pictures, documents and videos at the time of asking
 */
public record MonthlyUsage(
        String month, long codesGranted, long codesIssued, long records, long checks, long storedBytes) {
    /** A month as people type it: 2026-12, 2026/3. */
    public static Optional<YearMonth> readMonth(String typed) {
        Matcher parts = Pattern.compile("(2[0-9]{3})[-/.年](0?[1-9]|1[0-2])月?").matcher(typed.strip());
        return parts.matches()
                ? Optional.of(YearMonth.of(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }

    static long start(YearMonth month) {
        return month.atDay(1).atStartOfDay(ZoneOffset.UTC).toInstant().toEpochMilli();
    }
}
