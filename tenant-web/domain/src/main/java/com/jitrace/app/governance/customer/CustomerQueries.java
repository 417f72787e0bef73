package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.outbox.StatementText;
import com.jitrace.app.sync.readmodel.ItemHistoryQueries;
import com.jitrace.chain.entry.Licence;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.YearMonth;
import java.util.List;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class CustomerQueries {

    private final Session session;
    private final ItemHistoryQueries itemHistoryQueries;

    @Inject
    CustomerQueries(Session session, ItemHistoryQueries itemHistoryQueries) {
        this.session = session;
        this.itemHistoryQueries = itemHistoryQueries;
    }

    LicenceBalance licenceBalance(long now) {
        return new LicenceBalance(
                Sql.of(
                                "SELECT id, granted, issued, until_time FROM rm_licence ORDER BY until_time DESC, granted DESC, id")
                        .list(
                                session,
                                row -> new LicenceBalance.HeldLicence(
                                        row.getString("id"),
                                        row.getLong("granted"),
                                        row.getLong("issued"),
                                        row.getLong("until_time"))),
                now);
    }

    /** The ids of the licences of all brands that the operators sent to the chain in this month. */
    List<String> licencesGrantedIn(YearMonth month) {
        return Sql.of(
                        "SELECT statements FROM proposal WHERE state = 'SENT' AND kind IN ('BRAND', 'LICENCE') AND decided_at >= ? AND decided_at < ?",
                        MonthlyUsage.start(month),
                        MonthlyUsage.start(month.plusMonths(1)))
                .texts(session)
                .stream()
                .flatMap(text -> StatementText.read(text).stream())
                .filter(Licence.class::isInstance)
                .map(statement -> ((Licence) statement).licence())
                .toList();
    }

    MonthlyUsage monthlyUsage(YearMonth month, List<String> grantedLicences) {
        long from = MonthlyUsage.start(month);
        long to = MonthlyUsage.start(month.plusMonths(1));
        return new MonthlyUsage(
                month.toString(),
                Sql.of("SELECT SUM(granted) FROM rm_licence WHERE id IN (?)", grantedLicences)
                        .number(session),
                Sql.of("SELECT SUM(count) FROM rm_batch WHERE block_time >= ? AND block_time < ?", from, to)
                        .number(session),
                Sql.of(
                                "SELECT COUNT(DISTINCT leaf_index) FROM rm_event WHERE leaf_index >= ? AND leaf_index < ?",
                                itemHistoryQueries.firstLeafAt(from),
                                itemHistoryQueries.firstLeafAt(to))
                        .number(session),
                Sql.of(
                                "SELECT SUM(checks) FROM check_day WHERE epoch_day BETWEEN ? AND ?",
                                month.atDay(1).toEpochDay(),
                                month.atEndOfMonth().toEpochDay())
                        .number(session),
                Sql.of("SELECT SUM(bytes + picture_bytes) FROM media_space").number(session));
    }

    void setWarning(String column, String key) {
        Sql.of("UPDATE customer_state SET " + column + " = ?", key).execute(session);
    }
}
