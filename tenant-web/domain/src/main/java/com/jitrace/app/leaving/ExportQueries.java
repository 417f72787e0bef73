package com.jitrace.app.leaving;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.passport.subject.ProductIdentifier;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class ExportQueries {
    static final Sql CODES = Sql.of("SELECT COALESCE(SUM(issued), 0) FROM rm_licence");

    /** One decision; several may share a batch. */
    record Batch(long row, String id, int firstEntry, int entries) {}

    private final Session session;

    @Inject
    ExportQueries(Session session) {
        this.session = session;
    }

    long endOf(String organisationId) {
        return Sql.of("SELECT ends_at FROM organisation WHERE id = ?", organisationId)
                .number(session);
    }

    void setEnd(long end, String organisationId) {
        Sql.of("UPDATE organisation SET ends_at = ? WHERE id = ? AND ended = 0", end, organisationId)
                .execute(session);
    }

    List<Batch> signedBatches(long after, int pageRowsMax) {
        return Sql.of(
                        "SELECT id, batch_id, first_entry, JSON_LENGTH(statements, '$.s') AS entries FROM outbox WHERE state = 'FINAL' AND id > ? ORDER BY id LIMIT ?",
                        after,
                        pageRowsMax)
                .list(
                        session,
                        row -> new Batch(
                                row.getLong("id"),
                                row.getString("batch_id"),
                                row.getInt("first_entry"),
                                row.getInt("entries")));
    }

    List<ProductIdentifier> modelsAndLots() {
        return Sql.of("SELECT p.gtin, l.label FROM product p"
                        + " JOIN (SELECT product_id, label FROM production_lot UNION SELECT id, '' FROM product) l ON l.product_id = p.id"
                        + " WHERE p.id IN (SELECT product_id FROM passport_version)")
                .list(session, row -> new ProductIdentifier(row.getString("gtin"), row.getString("label"), ""));
    }

    long countCodes() {
        return CODES.number(session);
    }

    long countWaiting() {
        return Sql.of(
                        "SELECT COUNT(*) FROM approval_request WHERE kind = ? AND state = 'WAITING'",
                        ExportingEverything.KIND)
                .number(session);
    }

    List<String> newestOfKind() {
        return Sql.of("SELECT id FROM job WHERE kind = ? ORDER BY created_at DESC LIMIT 1", ExportingEverything.KIND)
                .texts(session);
    }

    List<String> certifiedBatches() {
        return Sql.of("SELECT c.ref FROM code_batch c JOIN rm_batch b ON b.ref = c.ref ORDER BY c.ref")
                .texts(session);
    }
}
