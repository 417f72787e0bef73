package com.jitrace.app.supply.receiving;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.gate.ReceivingGate;
import com.jitrace.app.supply.gate.ReceivingGateRepository;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.EventGoods;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Finds the gate at which a scan is decided, in the open database. */
@Dependent
class GateForScanQueries {
    private final Session session;
    private final ReceivingGateRepository receivingGateRepository;

    @Inject
    GateForScanQueries(Session session, ReceivingGateRepository receivingGateRepository) {
        this.session = session;
        this.receivingGateRepository = receivingGateRepository;
    }

    /** The gate, under the lock of all gates; empty when there is no such gate or it is closed. */
    Optional<ReceivingGate> lockGate(String gate) {
        receivingGateRepository.lockAll();
        return gate.matches("[0-9a-f]{32}")
                ? Optional.ofNullable(session.find(ReceivingGate.class, gate)).filter(found -> !found.isClosed())
                : Optional.empty();
    }

    /** Empty when there is no such gate or nothing to move. */
    Optional<GateMovement> movementAt(String gate, AuthorisableAct act, EventGoods goods, List<GatePartFacts> parts) {
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(session.find(ReceivingGate.class, Sql.ascii(gate)))
                        .map(found -> new GateMovement(act, found.region(), goods, parts));
    }

    void flush() {
        session.flush();
    }

    void readOnly() {
        session.setDefaultReadOnly(true);
    }
}
