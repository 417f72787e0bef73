package com.jitrace.app.channel.alert;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.Map;
import org.hibernate.Session;

/**
 * What became of a brand's alerts in a period.
 *
 * @param openedByPartner "" for those that name none
 * @param openAtEnd including older ones
 */
public record AlertCounts(Map<String, Long> openedByPartner, Map<String, Long> closedByDecision, long openAtEnd) {
    /** Times are milliseconds since 1970; the end is not included. */
    public static AlertCounts between(Session session, long start, long end) {
        return new AlertCounts(
                Sql.of(
                                "SELECT partner, COUNT(*) FROM alert WHERE opened_at >= ? AND opened_at < ? GROUP BY partner",
                                start,
                                end)
                        .sums(session),
                Sql.of(
                                "SELECT decision, COUNT(*) FROM alert WHERE closed_as > 0 AND changed_at >= ? AND changed_at < ? GROUP BY decision",
                                start,
                                end)
                        .sums(session),
                Sql.of(
                                "SELECT COUNT(*) FROM alert WHERE opened_at < ? AND (closed_as = 0 OR changed_at >= ?)",
                                end,
                                end)
                        .number(session));
    }

    public long opened() {
        return openedByPartner.values().stream().mapToLong(Long::longValue).sum();
    }
}
