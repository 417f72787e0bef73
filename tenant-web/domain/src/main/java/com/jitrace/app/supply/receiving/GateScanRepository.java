package com.jitrace.app.supply.receiving;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.decision.GatePartItem;
import com.jitrace.app.supply.decision.GatePartUnit;
import com.jitrace.app.supply.decision.GateScannedGoods;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;
import org.hibernate.query.Query;

/** The gates' decisions in the open database. */
@Dependent
class GateScanRepository {
    /** The same refusal of the same part is sent to the chain at most once in this time; every decision is stored here. */
    private static final long OBSERVED_AGAIN_MILLIS = 600_000;

    private final Session session;

    @Inject
    GateScanRepository(Session session) {
        this.session = session;
    }

    boolean isObserved(GateDecisionRecord verdict, GateScannedGoods arrival) {
        if (verdict.decision().moves()) {
            return false;
        }
        Query<Long> same = session.createQuery(
                        "select count(s) from GateScan s where "
                                + (arrival instanceof GatePartUnit
                                        ? "s.unitId = :unit"
                                        : "s.ref = :ref and s.itemIndex = :index")
                                + " and s.gateId = :gate and s.decision = :decision"
                                + " and s.reasons = :reasons and s.outboxId > 0 and s.decidedAt > :since",
                        Long.class)
                .setParameter("gate", verdict.gateId())
                .setParameter("decision", verdict.decision().decision())
                .setParameter(
                        "reasons",
                        verdict.decision().reasons().stream().map(Enum::name).collect(Collectors.joining(" ")))
                .setParameter("since", verdict.decidedAt() - OBSERVED_AGAIN_MILLIS);
        if (arrival instanceof GatePartUnit unit) {
            same.setParameter("unit", unit.id());
        } else if (arrival instanceof GatePartItem item) {
            same.setParameter("ref", Sql.ascii(item.ref())).setParameter("index", item.index());
        }
        return same.getSingleResult() > 0;
    }

    void insert(GateScan gateScan) {
        session.persist(gateScan);
    }

    Optional<GateScan> find(String id) {
        return Optional.ofNullable(session.find(GateScan.class, id));
    }

    List<GateScan> otherScansOf(BatchRef ref, int index, String exceptId) {
        return session.createQuery(
                        "from GateScan s where s.ref = :ref and s.itemIndex = :item and s.id <> :id order by s.decidedAt, s.place",
                        GateScan.class)
                .setParameter("ref", Sql.ascii(ref))
                .setParameter("item", index)
                .setParameter("id", exceptId)
                .list();
    }

    Optional<GateScan> findByClientId(String gateId, String clientId) {
        return session.createQuery("from GateScan s where s.gateId = :gate and s.clientId = :id", GateScan.class)
                .setParameter("gate", gateId)
                .setParameter("id", clientId)
                .uniqueResultOptional();
    }
}
