package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.Strength;
import com.jitrace.app.consumer.report.ReportKind;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The reports of one kind about one partner's items of a product.
 *
 * @param items different items
 * @param days different days (UTC) on which they came
 */
record ReportTally(ReportKind kind, int reports, int items, int days) {
    private static final int STRONG_ITEMS = 5;
    private static final int STRONG_DAYS = 3;

    /** Anybody can send reports, and strong alerts are mailed. So their number alone makes none: it takes several real codes and several days. */
    Strength strength() {
        if (items >= STRONG_ITEMS && days >= STRONG_DAYS) {
            return Strength.STRONG;
        }
        return reports > 1
                        || Set.of(
                                        ReportKind.COPIED,
                                        ReportKind.UNAUTHORISED_SELLER,
                                        ReportKind.CODE_MISSING,
                                        ReportKind.FOREIGN_LINK)
                                .contains(kind)
                ? Strength.MEDIUM
                : Strength.WEAK;
    }

    List<AlertFinding.Reason> reasons() {
        AlertFinding.Reason what = new AlertFinding.Reason(
                "report-" + kind.name().toLowerCase(Locale.ROOT).replace('_', '-'), "");
        return days > 1 ? List.of(what, new AlertFinding.Reason("report-days", days)) : List.of(what);
    }
}
