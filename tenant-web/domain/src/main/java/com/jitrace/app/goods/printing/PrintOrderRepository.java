package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.label.LabelDesign;
import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.printing.PrintOrder.PrintState;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The print orders in a brand's database, in the caller's transaction. */
record PrintOrderRepository(Session session, OrganisationId brand, long now) {
    private static final String SELECT = """
    SELECT o.id, o.ref, o.items, o.design, o.file_format, o.per_file, o.lot, o.printer, o.note, o.ordered_at, o.job_id, o.sha256,
      o.download_open, o.downloads, o.withdrawn, o.report_number, o.wasted, o.accepted, p.name AS product, j.result_until,
      COALESCE(n.name, '') AS printer_name, COALESCE(a.state, '') AS approval_state, COALESCE(j.state, '') AS job_state
    FROM print_order o JOIN code_batch b ON b.ref = o.ref JOIN product p ON p.id = b.product_id
      LEFT JOIN partner n ON n.party_id = o.printer LEFT JOIN approval_request a ON a.id = o.approval_id LEFT JOIN job j ON j.id = o.job_id
    WHERE ? ORDER BY o.ordered_at DESC, o.id""";

    /** @param condition on the table {@code o} */
    List<PrintOrder> where(Sql condition) {
        return Sql.of(SELECT, condition).list(session, this::read);
    }

    PrintOrder get(String id) {
        return where(Sql.of("o.id = ?", id)).getFirst();
    }

    /** Call it before any other read, so that the second of two simultaneous steps sees the first. */
    PrintOrder lock(String id) {
        Sql.of("SELECT id FROM print_order WHERE id = ? FOR UPDATE", id).texts(session);
        return get(id);
    }

    /** The same for all orders that one approval covers. */
    List<PrintOrder> lockApproved(String approval) {
        return where(Sql.of(
                "o.id IN (?)",
                Sql.of("SELECT id FROM print_order WHERE approval_id = ? FOR UPDATE", approval)
                        .texts(session)));
    }

    void insert(String id, PrintRequest request, LabelDesign design, Pieces items, String preview, String approval) {
        Sql.of(
                        "INSERT INTO print_order (id, ref, items, design, file_format, per_file, lot, printer, note, preview, approval_id, ordered_at, wasted) VALUES (?, '')",
                        List.of(
                                id,
                                request.ref(),
                                ItemRanges.text(items),
                                design.stored(),
                                request.format().name(),
                                request.labelsPerFile(),
                                request.lot(),
                                request.printer(),
                                request.note(),
                                preview,
                                approval,
                                now))
                .execute(session);
    }

    void update(String id, String assignments, Object... values) {
        Sql.of("UPDATE print_order SET ? WHERE id = ?", Sql.of(assignments, values), id)
                .execute(session);
    }

    /** The parties whose partnership lasts, as a subquery. */
    static Sql authorisedParties(long now) {
        return Sql.of("SELECT to_party FROM rm_authorisation WHERE revoked_at = 0 AND until_time >= ?", now);
    }

    private PrintOrder read(ResultSet row) throws SQLException {
        String ref = row.getString("ref");
        return new PrintOrder(
                row.getString("id"),
                brand,
                ref,
                row.getString("product"),
                ItemRanges.parse(ref, row.getString("items")),
                LabelDesign.parse(row.getString("design")),
                row.getString("lot"),
                row.getString("printer"),
                row.getString("printer_name"),
                row.getString("note"),
                row.getLong("ordered_at"),
                new PrintOrder.Archive(
                        LabelFormat.valueOf(row.getString("file_format")),
                        row.getInt("per_file"),
                        row.getString("job_id"),
                        row.getString("sha256"),
                        row.getLong("result_until"),
                        row.getInt("downloads")),
                Optional.of(new PrintOrder.WasteReport(
                                row.getInt("report_number"),
                                ItemRanges.parse(ref, row.getString("wasted")),
                                row.getBoolean("accepted")))
                        .filter(report -> report.number() > 0),
                row.getBoolean("withdrawn"),
                state(row));
    }

    private PrintState state(ResultSet row) throws SQLException {
        if (row.getInt("report_number") > 0) {
            return row.getBoolean("accepted") ? PrintState.CLOSED : PrintState.REPORTED;
        }
        if (row.getBoolean("withdrawn")) {
            return PrintState.WITHDRAWN;
        }
        if (row.getString("job_id").isEmpty()) {
            return row.getString("approval_state").equals("WAITING") ? PrintState.WAITING : PrintState.DECLINED;
        }
        if (row.getBoolean("download_open") && row.getLong("result_until") > now) {
            return PrintState.READY;
        }
        return switch (row.getString("job_state")) {
            case "WAITING", "RUNNING" -> PrintState.WRITING;
            case "FAILED", "CANCELLED" -> PrintState.FAILED;
            default -> row.getInt("downloads") > 0 ? PrintState.DOWNLOADED : PrintState.EXPIRED;
        };
    }

    /** Holds what each {@link PrintOrderRepository} needs, so that its callers do not. */
    @Dependent
    static class Factory {
        private final Session session;

        @Inject
        Factory(Session session) {
            this.session = session;
        }

        PrintOrderRepository create(OrganisationId brand, long now) {
            return new PrintOrderRepository(session, brand, now);
        }
    }
}
