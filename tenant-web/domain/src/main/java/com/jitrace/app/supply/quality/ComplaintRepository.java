package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** The follow-up of notices in the open database. The caller has locked a notice that it changes. */
@Dependent
class ComplaintRepository {
    private static final int OVERDUE_ROWS_MAX = 200;

    private final Session session;

    @Inject
    ComplaintRepository(Session session) {
        this.session = session;
    }

    Complaint find(String notice) {
        Sql row = Sql.of("SELECT * FROM quality_complaint WHERE notice_id = ?", notice);
        return new Complaint(
                row.first(session, ComplaintRepository::assignment).orElse(ComplaintAssignment.NONE),
                row.first(session, CorrectiveMeasures.class).orElse(CorrectiveMeasures.NONE),
                Sql.of("SELECT * FROM quality_notice_addition WHERE notice_id = ? ORDER BY id", notice)
                        .list(session, QualityNoticeAddition.class),
                files(List.of(notice)));
    }

    /** By the ids of those of these notices that have one. */
    Map<String, ComplaintAssignment> assignments(List<String> notices) {
        return Sql.of(
                        "SELECT notice_id, customer, owner_id, owner_name, team, due FROM quality_complaint WHERE notice_id IN (?)",
                        notices)
                .list(session, row -> Map.entry(row.getString("notice_id"), assignment(row)))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static ComplaintAssignment assignment(ResultSet row) throws SQLException {
        return new ComplaintAssignment(
                row.getString("customer"),
                row.getString("owner_id"),
                row.getString("owner_name"),
                row.getString("team"),
                Optional.of(row.getString("due")).filter(day -> !day.isEmpty()).map(LocalDate::parse));
    }

    void store(String notice, ComplaintAssignment assignment) {
        addRow(notice);
        Sql.of(
                        "UPDATE quality_complaint SET customer = ?, owner_id = ?, owner_name = ?, team = ?, due = ? WHERE notice_id = ?",
                        assignment.customer(),
                        assignment.ownerId(),
                        assignment.ownerName(),
                        assignment.team(),
                        assignment.dueText(),
                        notice)
                .execute(session);
    }

    void store(String notice, CorrectiveMeasures measures) {
        addRow(notice);
        Sql.of(
                        "UPDATE quality_complaint SET containment = ?, root_cause = ?, corrective_action = ?, verification = ?, prevention = ? WHERE notice_id = ?",
                        measures.containment(),
                        measures.rootCause(),
                        measures.correctiveAction(),
                        measures.verification(),
                        measures.prevention(),
                        notice)
                .execute(session);
    }

    private void addRow(String notice) {
        Sql.of("""
                INSERT INTO quality_complaint (notice_id, customer, owner_id, owner_name, team, due, containment, root_cause,
                  corrective_action, verification, prevention)
                VALUES (?, '', '', '', '', '', '', '', '', '', '') ON DUPLICATE KEY UPDATE notice_id = notice_id""", notice).execute(session);
    }

    void add(String notice, QualityNoticeAddition addition) {
        Sql.of(
                        "INSERT INTO quality_notice_addition (notice_id, about, items, added_by_name, added_at) VALUES (?, ?, ?, ?, ?)",
                        notice,
                        addition.about(),
                        addition.items(),
                        addition.addedByName(),
                        addition.addedAt())
                .execute(session);
    }

    /** Oldest first. */
    List<QualityNoticeFile> files(Collection<String> notices) {
        return Sql.of("SELECT * FROM quality_notice_file WHERE notice_id IN (?) ORDER BY added_at, name", notices)
                .list(session, QualityNoticeFile.class);
    }

    /** The same file again gets the new name and readers. */
    void add(QualityNoticeFile file) {
        Sql.of(
                        """
                INSERT INTO quality_notice_file (notice_id, claim_id, hash, name, for_suppliers, added_by_name, added_at)
                VALUES (?, ?, ?, ?, ?, ?, ?) ON DUPLICATE KEY UPDATE name = VALUES(name), for_suppliers = VALUES(for_suppliers)""",
                        file.noticeId(),
                        file.claimId(),
                        file.hash(),
                        file.name(),
                        file.forSuppliers(),
                        file.addedByName(),
                        file.addedAt())
                .execute(session);
    }

    boolean removeOwnFile(String notice, String hash) {
        return Sql.of(
                                "DELETE FROM quality_notice_file WHERE notice_id = ? AND claim_id = '' AND hash = ?",
                                notice,
                                Sql.ascii(hash))
                        .update(session)
                > 0;
    }

    void removeFilesOfAnswer(String notice, String claim) {
        Sql.of("DELETE FROM quality_notice_file WHERE notice_id = ? AND claim_id = ?", notice, claim)
                .execute(session);
    }

    /** The notices first, and of each kind the longest overdue. */
    List<OverdueComplaint> overdue(LocalDate today) {
        List<OverdueComplaint> notices = Sql.of("""
                SELECT n.id, n.about, k.owner_id, k.due FROM quality_complaint k JOIN quality_notice n ON n.id = k.notice_id
                WHERE n.state <> 'CLOSED' AND k.due <> '' AND k.due < ? ORDER BY k.due, n.id LIMIT ?""", today.toString(), OVERDUE_ROWS_MAX)
                .list(
                        session,
                        row -> new OverdueComplaint(
                                row.getString("id"),
                                row.getString("about"),
                                row.getString("owner_id"),
                                "",
                                LocalDate.parse(row.getString("due"))));
        List<OverdueComplaint> claims = Sql.of("""
                SELECT n.id, n.about, COALESCE(k.owner_id, '') AS owner_id, s.name, c.due_day
                FROM quality_claim c JOIN quality_notice n ON n.id = c.notice_id JOIN partner s ON s.party_id = c.party_id
                LEFT JOIN quality_complaint k ON k.notice_id = n.id
                WHERE n.state <> 'CLOSED' AND c.state IN ('SENT', 'READ') AND c.due_day < ? ORDER BY c.due_day, c.id LIMIT ?""", today.toEpochDay(), OVERDUE_ROWS_MAX)
                .list(
                        session,
                        row -> new OverdueComplaint(
                                row.getString("id"),
                                row.getString("about"),
                                row.getString("owner_id"),
                                row.getString("name"),
                                LocalDate.ofEpochDay(row.getInt("due_day"))));
        return Stream.concat(notices.stream(), claims.stream()).toList();
    }
}
