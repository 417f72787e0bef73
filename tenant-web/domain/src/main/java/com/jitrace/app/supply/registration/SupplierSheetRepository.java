package com.jitrace.app.supply.registration;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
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

    Optional<SupplierSheet> find(BatchRef ref) {
        return Sql.of("SELECT " + COLUMNS + " FROM part_sheet WHERE ref = ?", ref)
                .first(session, SupplierSheet.class);
    }

    List<SupplierSheet> newest(int offset, int rowsMax) {
        return Sql.of(
                        "SELECT " + COLUMNS + " FROM part_sheet ORDER BY entered_at DESC, ref LIMIT ? OFFSET ?",
                        rowsMax,
                        offset)
                .list(session, SupplierSheet.class);
    }

    /** Locks the sheet; false if the batch has none, or its parts are sent already. */
    boolean beginRegistration(BatchRef ref) {
        return Sql.of("UPDATE part_sheet SET is_registered = TRUE WHERE ref = ? AND NOT is_registered", ref)
                        .update(session)
                > 0;
    }

    void registeredWith(BatchRef ref, long submission) {
        Sql.of("UPDATE part_sheet SET outbox_id = ? WHERE ref = ?", submission, ref)
                .execute(session);
    }

    long piecesOfOrder(PartyId party, ProductId product, String number) {
        return Sql.of(
                        "SELECT COALESCE(SUM(pieces), 0) FROM part_sheet WHERE party_id = ? AND product_id = ? AND order_number = ?",
                        party,
                        product,
                        number)
                .number(session);
    }
}
