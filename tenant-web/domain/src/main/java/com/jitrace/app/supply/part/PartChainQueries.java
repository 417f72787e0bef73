package com.jitrace.app.supply.part;

import com.jitrace.app.sync.outbox.OutboxRow;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
public class PartChainQueries {

    private final Session session;

    @Inject
    PartChainQueries(Session session) {
        this.session = session;
    }

    public boolean refused(StoredRecord stored) {
        if (stored.outboxId() == 0) {
            return false;
        }
        OutboxRow row = session.find(OutboxRow.class, stored.outboxId());
        return row != null && row.state() == OutboxRow.State.REFUSED;
    }
}
