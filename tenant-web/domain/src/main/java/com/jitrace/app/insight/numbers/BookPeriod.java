package com.jitrace.app.insight.numbers;

import com.jitrace.app.sync.readmodel.FlowAccount;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;

/** Days in an organisation's own time zone, both included. */
public record BookPeriod(LocalDate first, LocalDate last, ZoneId zone) {
    public static final int MONTHS_OF_A_YEAR = 12;

    public static BookPeriod ofDays(int days, LocalDate last, ZoneId zone) {
        return new BookPeriod(last.minusDays(days - 1L), last, zone);
    }

    public static BookPeriod ofMonths(int months, YearMonth last, ZoneId zone) {
        return new BookPeriod(last.minusMonths(months - 1L).atDay(1), last.atEndOfMonth(), zone);
    }

    /** The day on which each row begins, oldest first. */
    List<LocalDate> starts(BookGrouping by) {
        return first.datesUntil(last.plusDays(1))
                .filter(day -> by == BookGrouping.DAY || day.equals(first) || day.getDayOfMonth() == 1)
                .toList();
    }

    long quarterHour(LocalDate day) {
        return FlowAccount.quarterHour(day.atStartOfDay(zone).toInstant().toEpochMilli());
    }
}
