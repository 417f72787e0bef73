package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import org.hibernate.Session;

/** Reads and writes the table {@code print_order} in the open database. */
@Dependent
class PrintOrderListRepository {

    private final Session session;

    @Inject
    PrintOrderListRepository(Session session) {
        this.session = session;
    }

    boolean hasOrderOfApproval(String approvalRequestId) {
        return Sql.of("SELECT COUNT(*) FROM print_order WHERE approval_id = ? AND withdrawn = 0", approvalRequestId)
                        .number(session)
                == 0;
    }

    List<Pieces> downloadedItems(Set<String> refs, String partyId) {
        return Sql.of(
                        "SELECT ref, items FROM print_order WHERE ref IN (?) AND printer = ? AND downloads > 0 AND withdrawn = 0",
                        refs,
                        partyId)
                .list(session, row -> ItemRanges.parse(row.getString("ref"), row.getString("items")));
    }

    static List<PrintOrder> notWithdrawn(PrintOrderRepository rows, String ref) {
        return rows.where(Sql.of("o.ref = ? AND (o.withdrawn = 0 OR o.downloads > 0)", ref));
    }

    static List<PrintOrder> reportsToAccept(PrintOrderRepository rows) {
        return rows.where(Sql.of("o.report_number > 0 AND o.accepted = 0"));
    }

    String preview(String printOrderId) {
        return Sql.of("SELECT preview FROM print_order WHERE id = ?", printOrderId)
                .texts(session)
                .getFirst();
    }

    List<Pieces> unacceptedWaste(Pieces released) {
        Sql reports = Sql.of(
                "SELECT ref, wasted FROM print_order WHERE ref IN (?) AND accepted = 0 AND wasted <> ''",
                released.refs());
        return reports.list(session, row -> ItemRanges.parse(row.getString("ref"), row.getString("wasted")));
    }
}
