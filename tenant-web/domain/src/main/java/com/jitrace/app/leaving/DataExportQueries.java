package com.jitrace.app.leaving;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.passport.subject.ProductIdentifier;
import com.jitrace.app.sync.readmodel.IssuedCodeQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Finds what belongs into an export beside its tables, and earlier requests for one. */
@Dependent
class DataExportQueries {

    /** One decision; several may share a batch. */
    record Batch(long row, String id, int firstEntry, int entries) {}

    private final Session session;

    @Inject
    DataExportQueries(Session session) {
        this.session = session;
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

    boolean isApprovalPending() {
        return Sql.of(
                                "SELECT COUNT(*) FROM approval_request WHERE kind = ? AND state = 'WAITING'",
                                DataExportService.KIND)
                        .number(session)
                > 0;
    }

    boolean isApproved(String outcome) {
        return Sql.of("SELECT COUNT(*) FROM approval_request WHERE outcome = ?", outcome)
                        .number(session)
                > 0;
    }

    Optional<String> newestJob() {
        return Sql.of("SELECT id FROM job WHERE kind = ? ORDER BY created_at DESC LIMIT 1", DataExportService.KIND)
                .texts(session)
                .stream()
                .findFirst();
    }

    List<BatchRef> certifiedBatches() {
        return Sql.of(
                        "SELECT c.ref FROM code_batch c JOIN (?) b ON b.ref = c.ref ORDER BY c.ref",
                        IssuedCodeQueries.certifiedBatches())
                .ids(session, BatchRef::new);
    }
}
