package com.jitrace.app.supply.registration;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.part.PartsBoxLabel;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The sheets of suppliers, in the manufacturer's open database. */
@Dependent
public class SupplierSheetRepository {
    private static final String COLUMNS =
            "ref, party_id, product_id, pieces, marks, order_number, entered_by, entered_at, outbox_id, is_registered";

    private final Session session;

    @Inject
    SupplierSheetRepository(Session session) {
        this.session = session;
    }

    void add(SupplierSheet sheet) {
        Sql.of(
                        "INSERT INTO part_sheet (" + COLUMNS + ") VALUES (?)",
                        List.of(
                                sheet.ref(),
                                sheet.partyId(),
                                sheet.productId(),
                                sheet.pieces(),
                                sheet.marks(),
                                sheet.orderNumber(),
                                sheet.enteredBy(),
                                sheet.enteredAt(),
                                sheet.outboxId(),
                                sheet.isRegistered()))
                .execute(session);
    }

    Optional<SupplierSheet> find(String ref) {
        return Sql.of("SELECT " + COLUMNS + " FROM part_sheet WHERE ref = ?", Sql.ascii(ref))
                .first(session, SupplierSheet.class);
    }

    List<SupplierSheet> newest(int offset, int rowsMax) {
        return Sql.of(
                        "SELECT " + COLUMNS + " FROM part_sheet ORDER BY entered_at DESC, ref LIMIT ? OFFSET ?",
                        rowsMax,
                        offset)
                .list(session, SupplierSheet.class);
    }

    /** The boxes of a sheet's batch, in the order of its rows. */
    List<PartsBoxLabel> boxes(String ref) {
        return Sql.of("""
                SELECT l.sscc AS number, r.ref, r.first_index AS first, r.last_index AS last, r.last_index - r.first_index + 1 AS count
                FROM part_record r JOIN unit_label l ON l.unit_id = LEFT(r.commitment, ?)
                WHERE r.ref = ? AND r.last_index > r.first_index ORDER BY r.first_index""", SupplierSheetBoxes.UNIT_ID_DIGITS, ref).list(session, PartsBoxLabel.class);
    }

    /** Locks the sheet; false if the batch has none, or its parts are sent already. */
    boolean beginRegistration(String ref) {
        return Sql.of("UPDATE part_sheet SET is_registered = TRUE WHERE ref = ? AND NOT is_registered", ref)
                        .update(session)
                > 0;
    }

    void registeredWith(String ref, long submission) {
        Sql.of("UPDATE part_sheet SET outbox_id = ? WHERE ref = ?", submission, ref)
                .execute(session);
    }

    long piecesOfOrder(String party, String product, String number) {
        return Sql.of(
                        "SELECT COALESCE(SUM(pieces), 0) FROM part_sheet WHERE party_id = ? AND product_id = ? AND order_number = ?",
                        party,
                        product,
                        number)
                .number(session);
    }
}
