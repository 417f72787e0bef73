package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.consumer.report.ProblemReportKind;
import java.util.List;
import java.util.Locale;

/**
 * The reports of one kind about one partner's items of a product.
 *
 * @param items different items
 * @param days different days (UTC) on which they came
 * @param sources different networks from which they came
 */
record PartnerProblemReportCount(ProblemReportKind kind, int reports, int items, int days, int sources) {
    private static final int STRONG_ITEMS = 5;
    private static final int STRONG_DAYS = 3;
    private static final int STRONG_SOURCES = 5;

    /** Anybody can send reports, and strong alerts are mailed. So their number alone makes none: it takes several real codes, days and sources. */
    AlertStrength strength() {
        if (items >= STRONG_ITEMS && days >= STRONG_DAYS && sources >= STRONG_SOURCES) {
            return AlertStrength.STRONG;
        }
        return isCorroborated() ? AlertStrength.MEDIUM : AlertStrength.WEAK;
    }

    boolean isCorroborated() {
        return sources > 1;
    }

    List<AlertFinding.Reason> reasons() {
        AlertFinding.Reason what = new AlertFinding.Reason(
                "report-" + kind.name().toLowerCase(Locale.ROOT).replace('_', '-'), "");
        return days > 1 ? List.of(what, new AlertFinding.Reason("report-days", days)) : List.of(what);
    }
}
