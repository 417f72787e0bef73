package com.jitrace.app.insight.monthly;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.YearMonth;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code mailed_month} in the open database. */
@Dependent
class MailedMonthlyReportRepository {

    private final Session session;

    @Inject
    MailedMonthlyReportRepository(Session session) {
        this.session = session;
    }

    Optional<YearMonth> latest() {
        return Sql.of("SELECT iso_month FROM mailed_month ORDER BY iso_month DESC LIMIT 1")
                .first(session, row -> YearMonth.parse(row.getString("iso_month")));
    }

    void insert(YearMonth month) {
        Sql.of("REPLACE INTO mailed_month (iso_month) VALUES (?)", month.toString())
                .execute(session);
    }
}
