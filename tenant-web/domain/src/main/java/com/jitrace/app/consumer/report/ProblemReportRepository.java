package com.jitrace.app.consumer.report;

import com.jitrace.app.consumer.scananalysis.Source;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.tenancy.Sql;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** An organisation's reports, newest first, in the caller's transaction. Conditions are on the report {@code r}. */
public record ProblemReportRepository(Session session) {
    public List<ProblemReport> list(Sql condition, int offset, int rowsMax) {
        return load(ids(condition, Sql.of("LIMIT ? OFFSET ?", rowsMax, offset)));
    }

    /** Unread reports come first here. */
    public ListRows<String> listed(Sql condition, ListQuery query) {
        SqlList list = new SqlList(
                        "r.id",
                        Sql.of("problem_report r WHERE ?", condition),
                        "r.status <> 'NEW', r.reported_at DESC, r.id")
                .sortable("what", "r.kind")
                .sortable("when", "r.reported_at")
                .sortable("state", "r.status");
        return list.keys(session, query);
    }

    /** The ids of those that are not closed. */
    public List<String> unclosed(Sql condition, int rowsMax) {
        return ids(condition.andIf(true, "r.status <> 'CLOSED'"), Sql.of("LIMIT ?", rowsMax));
    }

    long bytes() {
        return Sql.of("SELECT SUM(stored_bytes) FROM problem_report WHERE erased = 0")
                .number(session);
    }

    long newFromTheSameSource(ProblemReport report) {
        return Sql.of(
                        "SELECT COUNT(*) FROM problem_report WHERE status = 'NEW' AND source_hash = ? AND source_hash <> ?",
                        report.sourceHash(),
                        Source.UNKNOWN_HASH)
                .number(session);
    }

    long newAboutTheSameCode(ProblemReport report) {
        // a GTIN is public, so all of a product's reports without an item count as those of one code
        Sql same = report.productId().isEmpty()
                ? Sql.of("serial = ?", report.subject().serial())
                : Sql.of(
                        "ref = ? AND item_index = ? AND product_id = ?",
                        report.ref(),
                        report.itemIndex(),
                        report.productId());
        return Sql.of("SELECT COUNT(*) FROM problem_report WHERE status = 'NEW' AND ?", same)
                .number(session);
    }

    /** Closes reports and leaves of them what cases count: item, kind, region, time and source. Returns the event if any was open. */
    Optional<ReportsClosed> erase(List<String> ids, long now) {
        List<String> open = unclosed(Sql.of("r.id IN (?)", ids), ids.size());
        Sql.of(
                        "UPDATE problem_report SET erased = 1, stored_bytes = 0, status = 'CLOSED', details = '', shop = '', city = '', contact = '', answer = '' WHERE id IN (?)",
                        ids)
                .execute(session);
        for (String table : List.of("report_photo", "report_answer")) {
            Sql.of("DELETE FROM " + table + " WHERE report_id IN (?)", ids).execute(session);
        }
        return open.stream().findFirst().map(first -> new ReportsClosed(first, open.size(), now));
    }

    private List<String> ids(Sql condition, Sql limit) {
        return Sql.of("SELECT r.id FROM problem_report r WHERE ? ORDER BY r.reported_at DESC, r.id ?", condition, limit)
                .texts(session);
    }

    public List<ProblemReport> load(List<String> ids) {
        return ids.isEmpty()
                ? List.of()
                : session
                        .createQuery("from ProblemReport r where r.id in :ids", ProblemReport.class)
                        .setParameterList("ids", ids)
                        .list()
                        .stream()
                        .sorted(Comparator.comparingInt(report -> ids.indexOf(report.id())))
                        .toList();
    }
}
