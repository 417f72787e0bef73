package com.jitrace.app.supply.quality;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.part.SupplierManufacturerAccessService;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.PartOriginQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads and writes the table {@code quality_claim} in the open database. */
@Dependent
class QualityClaimRepository {
    private static final String ROWS = """
        SELECT c.*, ? AS partner, n.words, n.remedy, n.severity, n.state = 'CLOSED' AS settled,
               COALESCE((SELECT p.name FROM product p WHERE p.id = (?)), '') AS part
        FROM quality_claim c JOIN quality_notice n ON n.id = c.notice_id JOIN partner s ON s.party_id = c.party_id
        WHERE ? ORDER BY c.sent_at DESC, c.id LIMIT ?""";

    private final Session session;
    private final ComplaintRepository complaintRepository;

    @Inject
    QualityClaimRepository(Session session, ComplaintRepository complaintRepository) {
        this.complaintRepository = complaintRepository;
        this.session = session;
    }

    private List<QualityClaimView> list(Sql partnerName, Sql wanted) {
        return list(partnerName, wanted, QualityClaimAnswerService.ROWS_MAX);
    }

    private List<QualityClaimView> list(Sql partnerName, Sql wanted, int rowsMax) {
        Sql rows = Sql.of(
                ROWS, partnerName, BatchLotAndProductQueries.productOf(Sql.of("LEFT(c.items, 5)")), wanted, rowsMax);
        List<String> notices = Sql.of(
                        "SELECT c.notice_id FROM quality_claim c WHERE ? ORDER BY c.sent_at DESC, c.id LIMIT ?",
                        wanted,
                        rowsMax)
                .texts(session);
        Map<String, List<QualityNoticeFile>> files =
                complaintRepository.files(notices).stream().collect(Collectors.groupingBy(QualityNoticeFile::noticeId));
        return rows.list(session, row -> view(row, files.getOrDefault(row.getString("notice_id"), List.of())));
    }

    private static QualityClaimView view(ResultSet row, List<QualityNoticeFile> filesOfNotice) throws SQLException {
        String id = row.getString("id");
        QualityClaimView.State last = QualityClaimView.State.valueOf(row.getString("state"));
        return new QualityClaimView(
                id,
                new PartyId(row.getString("party_id")),
                row.getString("partner"),
                row.getString("part"),
                row.getString("items"),
                row.getString("lots"),
                new DefectAndRemedyText(
                        row.getString("words"),
                        row.getString("remedy"),
                        FaultSeverity.valueOf(row.getString("severity"))),
                LocalDate.ofEpochDay(row.getInt("due_day")),
                row.getBoolean("settled") ? QualityClaimView.State.SETTLED : last,
                new QualityClaimView.Reply(
                        last,
                        row.getString("answer"),
                        new CorrectiveMeasures(
                                row.getString("containment"),
                                row.getString("root_cause"),
                                row.getString("corrective_action"),
                                row.getString("verification"),
                                row.getString("prevention")),
                        row.getString("answered_by_name"),
                        QualityClaimView.Via.valueOf(row.getString("answered_via")),
                        row.getLong("changed_at")),
                filesOfNotice.stream().filter(file -> file.isVisibleIn(id)).toList());
    }

    List<QualityClaimView> ofSupplier(SupplierManufacturerAccessService.Customer customer, int rowsMax) {
        return list(Sql.of("?", customer.name()), Sql.of("c.party_id = ?", customer.party()), rowsMax);
    }

    /** One statement, so that it cannot overwrite an answer that arrives meanwhile. */
    void markRead(SupplierManufacturerAccessService.Customer customer, String id, long now) {
        Sql.of(
                        "UPDATE quality_claim c SET state = 'READ', changed_at = ? WHERE ? AND state = 'SENT'",
                        now,
                        own(customer, id))
                .execute(session);
    }

    List<QualityClaimView> find(SupplierManufacturerAccessService.Customer customer, String id) {
        return list(Sql.of("?", customer.name()), own(customer, id));
    }

    /** As the manufacturer sees it. */
    Optional<QualityClaimView> find(String id) {
        return list(Sql.of("s.name"), Sql.of("c.id = ?", Sql.ascii(id))).stream()
                .findFirst();
    }

    /** Locks the claim after its notice, as every change of a notice does; empty once that is closed. */
    Optional<QualityClaim> lockOpen(String id) {
        return Sql.of("SELECT notice_id FROM quality_claim WHERE id = ?", Sql.ascii(id)).texts(session).stream()
                .findFirst()
                .flatMap(notice -> RowLocks.lock(session, QualityNotice.class, notice))
                .filter(QualityNotice::isOpen)
                .flatMap(notice -> RowLocks.lock(session, QualityClaim.class, id));
    }

    /** Those of a locked notice. */
    List<QualityClaim> lockAll(String notice) {
        return Sql.of("SELECT id FROM quality_claim WHERE notice_id = ? ORDER BY id FOR UPDATE", notice)
                .texts(session)
                .stream()
                .flatMap(id -> RowLocks.lock(session, QualityClaim.class, id).stream())
                .toList();
    }

    /** The partners that have commissioned items of these batches on the chain. */
    List<PartyId> signingMakers(Set<BatchRef> refs) {
        return Sql.of(
                        "SELECT DISTINCT author FROM (?) making WHERE ref IN (?) AND act = 'commission' AND author IN (SELECT party_id FROM partner)",
                        PartOriginQueries.makingSteps(),
                        refs)
                .ids(session, PartyId::new);
    }

    void add(QualityClaim claim) {
        session.persist(claim);
    }

    List<QualityClaimView> ofNotice(String notice) {
        return list(Sql.of("s.name"), Sql.of("c.notice_id = ?", Sql.ascii(notice)));
    }

    List<Map.Entry<String, QualityClaimService.Standing>> standings() {
        return Sql.of(
                        "SELECT c.notice_id, s.name, c.state FROM quality_claim c JOIN partner s ON s.party_id = c.party_id ORDER BY s.name")
                .list(
                        session,
                        row -> Map.entry(
                                row.getString("notice_id"),
                                new QualityClaimService.Standing(
                                        row.getString("name"),
                                        QualityClaimView.State.valueOf(row.getString("state")))));
    }

    private static Sql own(SupplierManufacturerAccessService.Customer customer, String id) {
        return Sql.of("c.id = ? AND c.party_id = ?", Sql.ascii(id), customer.party());
    }
}
