package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Raises the counts of gates, in the caller's transaction. A {@link GateDecisionCounts} that it has read before does not show this. */
@Dependent
class GateCountRepository {

    private final Session session;

    @Inject
    GateCountRepository(Session session) {
        this.session = session;
    }

    void add(GateDecisionCounts.Id id, int parts) {
        Sql.of(
                        "INSERT INTO receiving_gate_count (gate_id, product_id, judged) VALUES (?, ?, ?) ON DUPLICATE KEY UPDATE judged = judged + VALUES(judged)",
                        id.gateId(),
                        id.productId(),
                        parts)
                .execute(session);
    }

    Optional<GateDecisionCounts> find(GateDecisionCounts.Id id) {
        return Optional.ofNullable(session.find(GateDecisionCounts.class, id));
    }
}
