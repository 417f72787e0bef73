package com.jitrace.app.goods.firstlabel;

import com.jitrace.app.organisation.tenancy.Sql;
import java.util.List;
import org.hibernate.Session;

/** What the guided start has made so far; "" and 0 for what it has not. */
record FirstLabelRow(String productId, String ref, String printId, long outboxId) {
    static FirstLabelRow read(Session session) {
        return Sql.of("SELECT * FROM first_label")
                .first(session, FirstLabelRow.class)
                .orElseGet(() -> new FirstLabelRow("", "", "", 0));
    }

    FirstLabelRow store(Session session) {
        Sql.of(
                        "REPLACE INTO first_label (id, product_id, ref, print_id, outbox_id) VALUES (1, ?)",
                        List.of(productId, ref, printId, outboxId))
                .execute(session);
        return this;
    }
}
