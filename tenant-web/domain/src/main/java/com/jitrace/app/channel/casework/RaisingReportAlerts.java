package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.alert.RaisingAlerts;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportRepository;
import com.jitrace.app.consumer.report.ReportReceived;
import com.jitrace.app.consumer.report.ReportsClosed;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.hibernate.Session;

/** Raises an alert for consumers' reports, by their kind, the item's holder or seller, and the product; and ends it when all of them are closed, unless somebody has worked on it. */
@ApplicationScoped
class RaisingReportAlerts implements Subscriber {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    /** Counts the sources of reports {@code r}. Each report whose source is not known is one. */
    static final String SOURCES = "COUNT(DISTINCT NULLIF(r.source_hash, 0)) + SUM(r.source_hash = 0) AS sources";

    private final Databases databases;
    private final RaisingAlerts raising;
    private final ReadModelQueries readModelQueries;
    private final Session session;
    private final AlertRepository alertRepository;
    private final CaseQueries caseQueries;
    private final CaseRepository caseRepository;
    private final ProblemReportRepository problemReportRepository;
    private final PartnershipRepository partnershipRepository;

    @Inject
    RaisingReportAlerts(
            Databases databases,
            RaisingAlerts raising,
            ReadModelQueries readModelQueries,
            Session session,
            AlertRepository alertRepository,
            CaseQueries caseQueries,
            CaseRepository caseRepository,
            ProblemReportRepository problemReportRepository,
            PartnershipRepository partnershipRepository) {
        this.databases = databases;
        this.raising = raising;
        this.readModelQueries = readModelQueries;
        this.session = session;
        this.alertRepository = alertRepository;
        this.caseQueries = caseQueries;
        this.caseRepository = caseRepository;
        this.problemReportRepository = problemReportRepository;
        this.partnershipRepository = partnershipRepository;
    }

    @Override
    public String name() {
        return "report-alerts";
    }

    @Override
    public Set<String> types() {
        return Set.of(ReportReceived.TYPE, ReportsClosed.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        return databases.inTransaction(organisation, () -> {
            if (event.type().equals(ReportsClosed.TYPE)) {
                endAnswered();
            } else {
                problemReportRepository
                        .find(event.as(ReportReceived.class).report())
                        .filter(report -> caseRepository.isNewReport(report))
                        .ifPresent(report -> raise(report));
            }
            return Result.DONE;
        });
    }

    /** The subject ends with the first report's reference, so that a report after a decision begins a new case with figures of its own. */
    private void raise(ProblemReport report) {
        String partner = partner(report);
        String group = report.words().kind() + "/" + partner + "/" + report.productId() + "/";
        CaseQueries.OpenAlert open =
                caseQueries.lockOpenAlert(group).orElse(new CaseQueries.OpenAlert(0, group + report.reference()));
        Sql reports = Sql.of(
                "(SELECT report_id FROM case_report WHERE alert_id = ? AND raised UNION SELECT id FROM problem_report WHERE id = ?) c"
                        + " JOIN problem_report r ON r.id = c.report_id",
                open.id(),
                report.id());
        ReportTally tally = Sql.of(
                        "SELECT COUNT(*) AS reports, COUNT(DISTINCT NULLIF(ref, ''), item_index) AS items, COUNT(DISTINCT reported_at DIV ?) AS days, "
                                + SOURCES + " FROM ?",
                        DAY_MILLIS,
                        reports)
                .list(
                        session,
                        row -> new ReportTally(
                                report.words().kind(),
                                row.getInt("reports"),
                                row.getInt("items"),
                                row.getInt("days"),
                                row.getInt("sources")))
                .getFirst();
        List<String> places = Sql.of(
                        "SELECT region FROM ? WHERE region <> '' GROUP BY region ORDER BY COUNT(*) DESC, region",
                        reports)
                .texts(session);
        AlertFinding finding = new AlertFinding(
                AlertKind.CONSUMER_REPORT,
                open.subject(),
                tally.strength(),
                partner,
                new AlertFinding.Goods(report.productId(), "", "", -1),
                new AlertFinding.Extent(tally.items(), tally.reports(), places),
                tally.reasons());
        raising.raise(tally.isCorroborated() ? finding : finding.uncorroborated())
                .ifPresent(alert -> {
                    caseRepository.markReportRaised(alert.id(), report.id());
                    if (caseRepository.isItemCorroborated(reports, report)) {
                        alertRepository.addCode(alert.id(), report.ref(), report.itemIndex());
                    }
                });
    }

    /** The partner that has, expects or sold the item; "" when that is the brand, or the item is not known. */
    private String partner(ProblemReport report) {
        if (report.ref().isEmpty()) {
            return "";
        }
        ItemState state = readModelQueries.state(report.ref(), report.itemIndex());
        return partnershipRepository
                .findId(state.addressee(), state.custodian())
                .orElse("");
    }

    private void endAnswered() {
        caseRepository.answeredSubjects().forEach(subject -> raising.end(AlertKind.CONSUMER_REPORT, subject));
    }
}
