package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.casefacts.CaseFactQueries;
import com.jitrace.app.consumer.report.HandlingReports;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportRepository;
import com.jitrace.app.consumer.scananalysis.CheckHistoryRepository;
import com.jitrace.app.goods.media.CleanPhoto;
import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Shows the cases of the signed-in user's brand. Each method gives nothing for an alert that does not exist. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class ReadingCases {
    private final UnitOfWork unitOfWork;
    private final Accounts accounts;

    @Inject
    ReadingCases(UnitOfWork unitOfWork, Accounts accounts) {
        this.unitOfWork = unitOfWork;
        this.accounts = accounts;
    }

    public Optional<CaseFile> find(long id) {
        return of(id, CaseFactQueries::alert).map(alert -> {
            String assignee = alert.assignee().isEmpty()
                    ? ""
                    : accounts.byId(alert.assignee()).map(SignedIn::displayName).orElse("");
            AlertFinding.Goods goods = alert.finding().goods();
            return unitOfWork.inOwnDatabase(session -> new CaseFile(
                    alert,
                    assignee,
                    new CaseLogRepository(session, id).all(),
                    new CheckHistoryRepository(session).of(goods.ref(), goods.index(), unitOfWork.now()),
                    new CaseFactQueries(session, alert, unitOfWork.now()).way()));
        });
    }

    /** Some of a case's facts, read in one transaction. */
    public <T> Optional<T> of(long id, Function<CaseFactQueries, T> part) {
        return unitOfWork.inOwnDatabase(session ->
                new AlertRepository(session).find(id).map(alert -> part.apply(new CaseFactQueries(session, alert, unitOfWork.now()))));
    }

    /** A page of the case's reports. */
    public Optional<ListRows<ProblemReport>> page(long id, ListQuery query) {
        return of(id, facts -> new ProblemReportRepository(facts.session()).listed(facts.reports(), query))
                .map(found ->
                        found.load(ids -> unitOfWork.inOwnDatabase(session -> new ProblemReportRepository(session).load(ids))));
    }

    /** The case's reports after the first {@code offset}, newest first. */
    public Optional<List<ProblemReport>> list(long id, int offset, int rowsMax) {
        return of(id, facts -> new ProblemReportRepository(facts.session()).list(facts.reports(), offset, rowsMax));
    }

    /** The ids of the case's reports that are not closed and had come by this time. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public List<String> unclosedReports(long id, long until) {
        return of(
                        id,
                        facts -> new ProblemReportRepository(facts.session())
                                .unclosed(
                                        facts.reports().andIf(true, "r.reported_at <= ?", until),
                                        HandlingReports.CLOSED_REPORTS_MAX))
                .orElse(List.of());
    }

    /** The cases that a report raised or was attached to, oldest first. */
    public List<Long> list(String report) {
        return unitOfWork.inOwnDatabase(session -> Sql.of(
                        "SELECT alert_id FROM case_report WHERE report_id = ? ORDER BY alert_id", Sql.ascii(report))
                .list(session, row -> row.getLong(1)));
    }

    /** One of the case's photos. */
    public Optional<CleanPhoto> one(long id, String hash) {
        return unitOfWork.inOwnDatabase(session -> Sql.of(
                        "SELECT content FROM case_photo WHERE alert_id = ? AND hash = ?", id, Sql.ascii(hash))
                .list(session, row -> new CleanPhoto(row.getBytes(1)))
                .stream()
                .findFirst());
    }
}
