package com.jitrace.app.goods.firstlabel;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import org.hibernate.Session;

/** Reads and writes the table {@code first_label} in the open database. */
@Dependent
class FirstLabelRepository {

    private final Session session;

    @Inject
    FirstLabelRepository(Session session) {
        this.session = session;
    }

    FirstLabelProgress find() {
        return Sql.of("SELECT * FROM first_label")
                .first(session, FirstLabelProgress.class)
                .orElseGet(() -> new FirstLabelProgress(ProductId.NONE, BatchRef.NONE, "", 0));
    }

    /** Replaces what was stored, and returns the new row. */
    FirstLabelProgress store(FirstLabelProgress row) {
        Sql.of(
                        "REPLACE INTO first_label (id, product_id, ref, print_id, outbox_id) VALUES (1, ?)",
                        List.of(row.productId(), row.ref(), row.printId(), row.outboxId()))
                .execute(session);
        return row;
    }
}
