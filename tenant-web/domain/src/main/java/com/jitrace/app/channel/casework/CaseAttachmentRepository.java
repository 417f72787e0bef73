package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportRepository;
import com.jitrace.app.goods.media.ReencodedPhoto;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.storage.StoredFileKind;
import com.jitrace.app.organisation.storage.StoredFileRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The reports and photos of cases. */
@Dependent
class CaseAttachmentRepository {
    /** One report of a faulty product says nothing about its code. */
    private static final List<ProblemReportKind> DOUBTING_THE_CODE = List.of(
            ProblemReportKind.COPIED,
            ProblemReportKind.UNAUTHORISED_SELLER,
            ProblemReportKind.CODE_MISSING,
            ProblemReportKind.FOREIGN_LINK);

    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    /** Counts the sources of reports {@code r}. Each report whose source is not known is one. */
    private static final String SOURCES =
            "COUNT(DISTINCT NULLIF(r.source_hash, 0)) + SUM(r.source_hash = 0) AS sources";

    record OpenAlert(long id, String subject) {}

    private record ReportedItem(BatchRef ref, int itemIndex) {}

    private final Session session;
    private final AlertRepository alertRepository;
    private final ProblemReportRepository problemReportRepository;
    private final StoredFileRepository storedFileRepository;

    @Inject
    CaseAttachmentRepository(
            Session session,
            AlertRepository alertRepository,
            ProblemReportRepository problemReportRepository,
            StoredFileRepository storedFileRepository) {
        this.session = session;
        this.alertRepository = alertRepository;
        this.problemReportRepository = problemReportRepository;
        this.storedFileRepository = storedFileRepository;
    }

    /** Whether the report has raised an alert. */
    boolean hasRaised(String reportId) {
        return Sql.of("SELECT COUNT(*) FROM case_report WHERE report_id = ? AND raised", reportId)
                        .number(session)
                > 0;
    }

    /** The open alert for reports whose subject begins with this text. */
    Optional<OpenAlert> lockOpenAlert(String subjectStart) {
        return Sql.of(
                        "SELECT id, subject FROM alert WHERE kind = ? AND subject LIKE ? AND closed_as = 0 FOR UPDATE",
                        AlertKind.CONSUMER_REPORT.name(),
                        subjectStart + "%")
                .first(session, OpenAlert.class);
    }

    /** Counts the reports that raised an alert, together with a further one. */
    PartnerProblemReportCount tallyWith(long alertId, ProblemReport report) {
        return Sql.of(
                        "SELECT COUNT(*) AS reports, COUNT(DISTINCT NULLIF(ref, ''), item_index) AS items, COUNT(DISTINCT reported_at DIV ?) AS days, "
                                + SOURCES + " FROM ?",
                        DAY_MILLIS,
                        reportsWith(alertId, report))
                .list(
                        session,
                        row -> new PartnerProblemReportCount(
                                report.words().kind(),
                                row.getInt("reports"),
                                row.getInt("items"),
                                row.getInt("days"),
                                row.getInt("sources")))
                .getFirst();
    }

    /** The regions of the same reports, the most frequent first. */
    List<String> regionsWith(long alertId, ProblemReport report) {
        return Sql.of(
                        "SELECT region FROM ? WHERE region <> '' GROUP BY region ORDER BY COUNT(*) DESC, region",
                        reportsWith(alertId, report))
                .texts(session);
    }

    /** The sources of those of the same reports that are about the further one's item. */
    long countSourcesOfItem(long alertId, ProblemReport report) {
        return Sql.of(
                        "SELECT " + SOURCES + " FROM ? WHERE r.ref = ? AND r.item_index = ?",
                        reportsWith(alertId, report),
                        report.ref(),
                        report.itemIndex())
                .number(session);
    }

    private static Sql reportsWith(long alertId, ProblemReport report) {
        return Sql.of(
                "(SELECT report_id FROM case_report WHERE alert_id = ? AND raised UNION SELECT id FROM problem_report WHERE id = ?) c"
                        + " JOIN problem_report r ON r.id = c.report_id",
                alertId,
                report.id());
    }

    /** A person now stands behind what single sources have said so far. Later reports do not inherit that. */
    void takeUp(long id) {

        alertRepository.namePartner(id);
        Sql.of(
                        "SELECT DISTINCT r.ref, r.item_index FROM case_report c JOIN problem_report r ON r.id = c.report_id WHERE c.alert_id = ? AND c.raised AND r.ref <> '' AND r.kind IN (?)",
                        id,
                        DOUBTING_THE_CODE.stream().map(ProblemReportKind::name).toList())
                .list(session, ReportedItem.class)
                .forEach(item -> alertRepository.addCode(id, item.ref(), item.itemIndex()));
    }

    void markReportRaised(long alertId, String reportId) {
        Sql.of(
                        "INSERT INTO case_report (alert_id, report_id, raised) VALUES (?, ?, TRUE) ON DUPLICATE KEY UPDATE raised = TRUE",
                        alertId,
                        reportId)
                .execute(session);
    }

    List<String> answeredSubjects() {
        return Sql.of(
                        "SELECT a.subject FROM alert a WHERE a.closed_as = 0 AND a.kind = ? AND NOT EXISTS (SELECT 1 FROM case_report c"
                                + " JOIN problem_report r ON r.id = c.report_id WHERE c.alert_id = a.id AND r.status <> 'CLOSED')"
                                + " AND NOT EXISTS (SELECT 1 FROM case_entry e WHERE e.alert_id = a.id)",
                        AlertKind.CONSUMER_REPORT.name())
                .texts(session);
    }

    List<Long> casesOfReport(String report) {
        return Sql.of("SELECT alert_id FROM case_report WHERE report_id = ? ORDER BY alert_id", Sql.ascii(report))
                .list(session, row -> row.getLong("alert_id"));
    }

    Optional<ReencodedPhoto> findPhoto(long id, String hash) {
        return storedFileRepository
                .find(StoredFileKind.CASE_PHOTO, Long.toString(id), hash)
                .map(ReencodedPhoto::new);
    }

    List<String> photoHashes(long id) {
        return Sql.of("SELECT hash FROM case_photo WHERE alert_id = ?", id).texts(session);
    }

    void insertPhoto(long id, byte[] jpeg, long now) {
        String hash = storedFileRepository.add(StoredFileKind.CASE_PHOTO, Long.toString(id), jpeg);
        Sql.of("INSERT INTO case_photo (alert_id, hash, added_at) VALUES (?, ?, ?)", id, hash, now)
                .execute(session);
    }

    List<ProblemReport> findReports(String named) {
        return problemReportRepository.newest(Sql.of("r.id = ? OR r.reference = ?", named, named), 1);
    }

    boolean hasReport(long id, String reportId) {
        return Sql.of("SELECT COUNT(*) FROM case_report WHERE alert_id = ? AND report_id = ?", id, reportId)
                        .number(session)
                > 0;
    }

    void attachReport(long id, String reportId) {
        Sql.of("INSERT INTO case_report (alert_id, report_id, raised) VALUES (?, ?, FALSE)", id, reportId)
                .execute(session);
    }
}
