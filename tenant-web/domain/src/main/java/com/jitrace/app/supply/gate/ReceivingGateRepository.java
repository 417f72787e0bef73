package com.jitrace.app.supply.gate;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code receiving_gate} in the open database. */
@Dependent
public class ReceivingGateRepository {

    private final Session session;

    @Inject
    ReceivingGateRepository(Session session) {
        this.session = session;
    }

    /** Locks all gates until this transaction ends, so that no two decide about one part at once. It must come before the first plain read. */
    public void lockAll() {
        RowLocks.lockAll(
                session,
                ReceivingGate.class,
                session.createQuery("from ReceivingGate g order by g.id", ReceivingGate.class));
    }

    public void insert(ReceivingGate receivingGate) {
        session.persist(receivingGate);
    }

    /** The open ones come first. */
    public List<ReceivingGate> all(int rowsMax) {
        return session.createQuery("from ReceivingGate g order by sign(g.closedAt), g.name, g.id", ReceivingGate.class)
                .setMaxResults(rowsMax)
                .list();
    }

    public Optional<ReceivingGate> find(String id) {
        return Optional.ofNullable(session.find(ReceivingGate.class, Sql.ascii(id)));
    }
}
