package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.part.SupplierManufacturerAccessService;
import com.jitrace.app.supply.trace.TraceOrigin;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.PartOriginQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    @Inject
    QualityClaimRepository(Session session) {
        this.session = session;
    }

    private List<QualityClaimView> list(Sql partnerName, Sql wanted) {
        return list(partnerName, wanted, QualityClaimAnswerService.ROWS_MAX);
    }

    private List<QualityClaimView> list(Sql partnerName, Sql wanted, int rowsMax) {
        return Sql.of(
                        ROWS,
                        partnerName,
                        BatchLotAndProductQueries.productOf(Sql.of("LEFT(c.items, 5)")),
                        wanted,
                        rowsMax)
                .list(session, row -> {
                    QualityClaimView.State last = QualityClaimView.State.valueOf(row.getString("state"));
                    return new QualityClaimView(
                            row.getString("id"),
                            row.getString("partner"),
                            row.getString("part"),
                            row.getString("items"),
                            new DefectAndRemedyText(
                                    row.getString("words"),
                                    row.getString("remedy"),
                                    FaultSeverity.valueOf(row.getString("severity"))),
                            LocalDate.ofEpochDay(row.getInt("due_day")),
                            row.getBoolean("settled") ? QualityClaimView.State.SETTLED : last,
                            new QualityClaimView.Reply(
                                    last,
                                    row.getString("answer"),
                                    row.getString("answered_by_name"),
                                    row.getLong("changed_at")));
                });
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

    /** Locks the claim and its notice; empty once it is answered or the notice is closed. */
    Optional<QualityClaim> lockAnswerable(SupplierManufacturerAccessService.Customer customer, String id) {
        return Sql.of(
                        "SELECT c.id FROM quality_claim c JOIN quality_notice n ON n.id = c.notice_id"
                                + " WHERE ? AND c.state IN ('SENT', 'READ') AND n.state <> 'CLOSED' FOR UPDATE",
                        own(customer, id))
                .first(session, row -> row.getString("id"))
                .flatMap(found -> RowLocks.lock(session, QualityClaim.class, found));
    }

    List<String> unclaimedMakers(List<TraceOrigin.Stretch> items, String noticeId) {
        return Sql.of(
                        "SELECT DISTINCT author FROM (?) making WHERE ref IN (?) AND act = 'commission' AND author IN (SELECT party_id FROM partner)"
                                + " AND author NOT IN (SELECT party_id FROM quality_claim WHERE notice_id = ?)",
                        PartOriginQueries.makingSteps(),
                        items.stream().map(TraceOrigin.Stretch::ref).toList(),
                        noticeId)
                .texts(session);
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
