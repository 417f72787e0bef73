package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.alert.RaisingAlerts;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ReportReceived;
import com.jitrace.app.consumer.report.ReportStatus;
import com.jitrace.app.consumer.report.ReportsClosed;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** Raises an alert for consumers' reports, by their kind, the item's holder or seller, and the product; and ends it when all of them are closed, unless somebody has worked on it. */
@ApplicationScoped
class RaisingReportAlerts implements Subscriber {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    /** Counts the sources of reports {@code r}. Each report whose source is not known is one. */
    private static final String SOURCES = "COUNT(DISTINCT NULLIF(r.source_hash, 0)) + SUM(r.source_hash = 0)";

    private record OpenAlert(long id, String subject) {}

    private final Databases databases;
    private final RaisingAlerts raising;
    private final ReadModelQueries readModelQueries;

    @Inject
    RaisingReportAlerts(Databases databases, RaisingAlerts raising, ReadModelQueries readModelQueries) {
        this.databases = databases;
        this.raising = raising;
        this.readModelQueries = readModelQueries;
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
        return databases.of(organisation, session -> {
            if (event.type().equals(ReportsClosed.TYPE)) {
                endAnswered(session);
            } else {
                Optional.ofNullable(session.find(
                                ProblemReport.class,
                                event.as(ReportReceived.class).report()))
                        .filter(report -> isNew(session, report))
                        .ifPresent(report -> raise(session, report));
            }
            return Result.DONE;
        });
    }

    /** The operators' reports name no product, so they raise nothing. */
    private static boolean isNew(Session session, ProblemReport report) {
        return !report.productId().isEmpty()
                && report.status() != ReportStatus.CLOSED
                && Sql.of("SELECT COUNT(*) FROM case_report WHERE report_id = ? AND raised", report.id())
                                .number(session)
                        == 0;
    }

    /** The subject ends with the first report's reference, so that a report after a decision begins a new case with figures of its own. */
    private void raise(Session session, ProblemReport report) {
        String partner = partner(session, report);
        String group = report.words().kind() + "/" + partner + "/" + report.productId() + "/";
        OpenAlert open = Sql.of(
                        "SELECT id, subject FROM alert WHERE kind = ? AND subject LIKE ? AND closed_as = 0 FOR UPDATE",
                        AlertKind.CONSUMER_REPORT.name(),
                        group + "%")
                .list(session, row -> new OpenAlert(row.getLong(1), row.getString(2)))
                .stream()
                .findFirst()
                .orElse(new OpenAlert(0, group + report.reference()));
        Sql reports = Sql.of(
                "(SELECT report_id FROM case_report WHERE alert_id = ? AND raised UNION SELECT id FROM problem_report WHERE id = ?) c"
                        + " JOIN problem_report r ON r.id = c.report_id",
                open.id(),
                report.id());
        ReportTally tally = Sql.of(
                        "SELECT COUNT(*), COUNT(DISTINCT NULLIF(ref, ''), item_index), COUNT(DISTINCT reported_at DIV ?), "
                                + SOURCES + " FROM ?",
                        DAY_MILLIS,
                        reports)
                .list(
                        session,
                        row -> new ReportTally(
                                report.words().kind(), row.getInt(1), row.getInt(2), row.getInt(3), row.getInt(4)))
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
        raising.raise(session, tally.isCorroborated() ? finding : finding.uncorroborated())
                .ifPresent(alert -> {
                    Sql.of(
                                    "INSERT INTO case_report (alert_id, report_id, raised) VALUES (?, ?, TRUE) ON DUPLICATE KEY UPDATE raised = TRUE",
                                    alert.id(),
                                    report.id())
                            .execute(session);
                    if (isItemCorroborated(session, reports, report)) {
                        new AlertRepository(session).addCode(alert.id(), report.ref(), report.itemIndex());
                    }
                });
    }

    /** Only then does the item's page change unasked. A second source about another item of the alert is not enough. */
    private static boolean isItemCorroborated(Session session, Sql reports, ProblemReport report) {
        return !report.ref().isEmpty()
                && Sql.of(
                                        "SELECT " + SOURCES + " FROM ? WHERE r.ref = ? AND r.item_index = ?",
                                        reports,
                                        report.ref(),
                                        report.itemIndex())
                                .number(session)
                        > 1;
    }

    /** The partner that has, expects or sold the item; "" when that is the brand, or the item is not known. */
    private String partner(Session session, ProblemReport report) {
        if (report.ref().isEmpty()) {
            return "";
        }
        ItemState state = readModelQueries.state(session, report.ref(), report.itemIndex());
        return Sql.of(
                        "SELECT party_id FROM partner WHERE party_id = ?",
                        state.addressee().isEmpty() ? state.custodian() : state.addressee())
                .texts(session)
                .stream()
                .findFirst()
                .orElse("");
    }

    private void endAnswered(Session session) {
        Sql.of(
                        "SELECT a.subject FROM alert a WHERE a.closed_as = 0 AND a.kind = ? AND NOT EXISTS (SELECT 1 FROM case_report c"
                                + " JOIN problem_report r ON r.id = c.report_id WHERE c.alert_id = a.id AND r.status <> 'CLOSED')"
                                + " AND NOT EXISTS (SELECT 1 FROM case_entry e WHERE e.alert_id = a.id)",
                        AlertKind.CONSUMER_REPORT.name())
                .texts(session)
                .forEach(subject -> raising.end(session, AlertKind.CONSUMER_REPORT, subject));
    }
}
