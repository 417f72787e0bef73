package com.jitrace.app.consumer.report;

import com.jitrace.app.consumer.scananalysis.SourceNetwork;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.listing.SqlList;
import com.jitrace.app.organisation.storage.StoredFileKind;
import com.jitrace.app.organisation.storage.StoredFileRepository;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** An organisation's reports, newest first, in the caller's transaction. Conditions are on the report {@code r}. */
@Dependent
public class ProblemReportRepository {

    private static final String NEWEST_FIRST = "r.reported_at DESC, r.id";

    private final Session session;
    private final StoredFileRepository storedFileRepository;

    @Inject
    ProblemReportRepository(Session session, StoredFileRepository storedFileRepository) {
        this.session = session;
        this.storedFileRepository = storedFileRepository;
    }

    public List<ProblemReport> newest(Sql condition, int rowsMax) {
        return load(ids(condition, rowsMax));
    }

    /** For programs, which count rows instead of pages. */
    public List<ProblemReport> list(Sql condition, int offset, int rowsMax) {
        return load(page(condition, NEWEST_FIRST, new ListQuery("", "", false, 1, rowsMax, offset))
                .rows());
    }

    /** Unread reports come first here. */
    public ListRows<String> listed(Sql condition, ListQuery query) {
        return page(condition, "r.status <> 'NEW', " + NEWEST_FIRST, query);
    }

    private ListRows<String> page(Sql condition, String usualOrder, ListQuery query) {
        SqlList list = new SqlList("r.id", Sql.of("problem_report r WHERE ?", condition), usualOrder)
                .sortable("what", "r.kind")
                .sortable("when", "r.reported_at")
                .sortable("state", "r.status");
        return list.keys(session, query);
    }

    /** The ids of those that are not closed. */
    public List<String> unclosed(Sql condition, int rowsMax) {
        return ids(condition.andIf(true, "r.status <> 'CLOSED'"), rowsMax);
    }

    long bytes() {
        return Sql.of("SELECT SUM(stored_bytes) FROM problem_report WHERE erased = 0")
                .number(session);
    }

    long newFromTheSameSource(ProblemReport report) {
        return Sql.of(
                        "SELECT COUNT(*) FROM problem_report WHERE status = 'NEW' AND source_hash = ? AND source_hash <> ?",
                        report.sourceHash(),
                        SourceNetwork.UNKNOWN_HASH)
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
    Optional<ReportsClosedEvent> erase(List<String> ids, long now) {
        List<String> open = unclosed(Sql.of("r.id IN (?)", ids), ids.size());
        Sql.of(
                        "UPDATE problem_report SET erased = 1, stored_bytes = 0, status = 'CLOSED', details = '', shop = '', city = '', contact = '', answer = '', answer_due_to = '' WHERE id IN (?)",
                        ids)
                .execute(session);
        for (String table : List.of("report_photo", "report_answer")) {
            Sql.of("DELETE FROM " + table + " WHERE report_id IN (?)", ids).execute(session);
        }
        storedFileRepository.release(StoredFileKind.REPORT_PHOTO, ids);
        storedFileRepository.release(StoredFileKind.REPORT_VERDICT, ids);
        return open.stream().findFirst().map(first -> new ReportsClosedEvent(first, open.size(), now));
    }

    private List<String> ids(Sql condition, int rowsMax) {
        return Sql.of(
                        "SELECT r.id FROM problem_report r WHERE ? ORDER BY " + NEWEST_FIRST + " LIMIT ?",
                        condition,
                        rowsMax)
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

    long count(ProblemReportStatus status) {
        return session.createQuery("select count(r) from ProblemReport r where r.status = :status", Long.class)
                .setParameter("status", status)
                .uniqueResult();
    }

    public ReportWithAttachments fileOf(ProblemReport report) {
        String id = report.id();
        byte[] bundle =
                storedFileRepository.find(StoredFileKind.REPORT_VERDICT, id).orElse(new byte[0]);
        return new ReportWithAttachments(
                report,
                Sql.of("SELECT language, words FROM report_answer WHERE report_id = ?", id)
                        .first(
                                session,
                                row -> new ReportedVerdict(row.getString("language"), row.getString("words"), bundle)),
                photoHashes(id).stream()
                        .map(hash -> findPhoto(id, hash).orElseThrow())
                        .toList());
    }

    public Optional<ProblemReport> find(String id) {
        return Optional.ofNullable(session.find(ProblemReport.class, Sql.ascii(id)));
    }

    List<ProblemReport> list(ProblemReportFilter filter, int offset, int rowsMax) {
        return list(condition(filter), offset, rowsMax);
    }

    ListRows<String> pageIds(ProblemReportFilter filter, ListQuery query) {
        return listed(condition(filter), query);
    }

    List<String> unclosedUntil(ProblemReportFilter filter, long until, int rowsMax) {
        return unclosed(condition(filter).andIf(true, "r.reported_at <= ?", until), rowsMax);
    }

    List<String> lockUnclosed(List<String> ids) {
        return Sql.of(
                        "SELECT id FROM problem_report WHERE id IN (?) AND status <> 'CLOSED' FOR UPDATE",
                        ids.stream().map(Sql::ascii).toList())
                .texts(session);
    }

    void closeAll(List<String> ids, String answer, long now) {
        Sql.of(
                        "UPDATE problem_report SET status = 'CLOSED', answer = ?, answer_due_to = contact, contact = '', changed_at = ? WHERE id IN (?)",
                        answer,
                        now,
                        ids)
                .execute(session);
    }

    List<String> photoHashes(String id) {
        return Sql.of("SELECT hash FROM report_photo WHERE report_id = ? ORDER BY id", Sql.ascii(id))
                .texts(session);
    }

    Optional<ReportPhoto> findPhoto(String id, String hash) {
        return storedFileRepository
                .find(StoredFileKind.REPORT_PHOTO, id, hash)
                .map(jpeg -> new ReportPhoto(hash, jpeg));
    }

    /** The ids of those whose answer has yet to be sent to a contact. */
    List<String> withAnswerDue(int rowsMax) {
        return Sql.of("SELECT id FROM problem_report WHERE answer_due_to > '' LIMIT ?", rowsMax)
                .texts(session);
    }

    /** Forgets the contact that waited for this answer, unless the report has changed since. */
    void markAnswerSent(ProblemReport report) {
        Sql.of(
                        "UPDATE problem_report SET answer_due_to = '' WHERE id = ? AND changed_at = ?",
                        report.id(),
                        report.changedAt())
                .execute(session);
    }

    boolean hasUnclosed() {
        return !unclosed(Sql.of("TRUE"), 1).isEmpty();
    }

    long nextErasureAt(Duration kept) {
        return Sql.of(
                        "SELECT COALESCE(MIN(changed_at) + ?, ?) FROM problem_report WHERE erased = 0",
                        kept.toMillis(),
                        ScheduledTask.NEVER)
                .number(session);
    }

    void closeEverything() {
        Sql.of("UPDATE problem_report SET status = 'CLOSED', contact = '' WHERE status <> 'CLOSED'")
                .execute(session);
    }

    List<String> dueForErasure(long changedUntil, int rowsMax) {
        return Sql.of(
                        "SELECT id FROM problem_report WHERE erased = 0 AND changed_at <= ? LIMIT ?",
                        changedUntil,
                        rowsMax)
                .texts(session);
    }

    List<ProblemReport> openLinkReports(ProblemReport.Subject subject, String host) {
        Sql same = Sql.of(
                "r.kind = ? AND r.serial = ? AND r.details = ? AND r.status <> 'CLOSED'",
                ProblemReportKind.FOREIGN_LINK.name(),
                subject.serial(),
                host);
        return newest(same, 1);
    }

    /** Writes the row at once, because those of its verdict and photos refer to it. */
    void insert(ProblemReport problemReport) {
        session.persist(problemReport);
        session.flush();
    }

    void insertVerdict(String id, ReportedVerdict verdict) {
        Sql.of(
                        "INSERT INTO report_answer (report_id, language, words) VALUES (?, ?, ?)",
                        id,
                        verdict.language(),
                        verdict.words())
                .execute(session);
        byte[] bundle = verdict.bundle();
        if (bundle.length > 0) {
            storedFileRepository.add(StoredFileKind.REPORT_VERDICT, id, bundle);
        }
    }

    void insertPhoto(String id, byte[] jpeg) {
        String hash = storedFileRepository.add(StoredFileKind.REPORT_PHOTO, id, jpeg);
        Sql.of("INSERT INTO report_photo (report_id, hash) VALUES (?, ?)", id, hash)
                .execute(session);
    }

    private static Sql condition(ProblemReportFilter filter) {
        String words = Sql.containing(filter.text());
        return Sql.of("TRUE")
                .andIf(!filter.status().isEmpty(), "r.status = ?", Sql.ascii(filter.status()))
                .andIf(!filter.kind().isEmpty(), "r.kind = ?", Sql.ascii(filter.kind()))
                .andIf(!filter.productId().isEmpty(), "r.product_id = ?", filter.productId())
                .andIf(
                        !filter.text().isEmpty(),
                        "r.reference = ? OR CONCAT_WS(' ', r.serial, r.details, r.shop, r.city) LIKE ?"
                                + " OR r.product_id IN (SELECT id FROM product WHERE name LIKE ?)",
                        Sql.ascii(filter.text()),
                        words,
                        words);
    }
}
