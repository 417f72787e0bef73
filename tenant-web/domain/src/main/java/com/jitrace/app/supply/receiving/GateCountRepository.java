package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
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

    void add(Map<GateDecisionCounts.Id, List<GatePartFacts>> parts) {
        Sql.insert(
                session,
                "INSERT INTO receiving_gate_count (gate_id, product_id, lot, judged)",
                parts.entrySet().stream()
                        .map(one -> List.of(
                                one.getKey().gateId(),
                                one.getKey().productId(),
                                one.getKey().lot(),
                                one.getValue().size()))
                        .toList(),
                " ON DUPLICATE KEY UPDATE judged = judged + VALUES(judged)");
    }

    Optional<GateDecisionCounts> find(GateDecisionCounts.Id id) {
        return Optional.ofNullable(session.find(GateDecisionCounts.class, id));
    }
}
