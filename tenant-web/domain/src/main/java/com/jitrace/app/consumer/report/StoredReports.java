package com.jitrace.app.consumer.report;

import com.jitrace.app.insight.stock.ListPage;
import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import org.hibernate.Session;

/** Lists of an organisation's reports, newest first, in the caller's transaction. Conditions are on the report {@code r}. */
public record StoredReports(Session session) {
    public List<ProblemReport> list(Sql condition, int offset, int rowsMax) {
        return load(ids(condition, Sql.of("LIMIT ? OFFSET ?", rowsMax, offset)));
    }

    public ListPage<ProblemReport> page(Sql condition, int number) {
        return ListPage.read(
                session, Sql.of("problem_report r WHERE ?", condition), number, limit -> load(ids(condition, limit)));
    }

    /** The ids of those that are not closed. */
    public List<String> unclosed(Sql condition, int rowsMax) {
        return ids(condition.andIf(true, "r.status <> 'CLOSED'"), Sql.of("LIMIT ?", rowsMax));
    }

    private List<String> ids(Sql condition, Sql limit) {
        return Sql.of("SELECT r.id FROM problem_report r WHERE ? ORDER BY r.reported_at DESC, r.id ?", condition, limit)
                .texts(session);
    }

    private List<ProblemReport> load(List<String> ids) {
        return ids.isEmpty()
                ? List.of()
                : session.createQuery(
                                "from ProblemReport r where r.id in :ids order by r.reportedAt desc, r.id",
                                ProblemReport.class)
                        .setParameterList("ids", ids)
                        .list();
    }
}
