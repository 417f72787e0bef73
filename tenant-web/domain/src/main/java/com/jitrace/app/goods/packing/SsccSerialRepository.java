package com.jitrace.app.goods.packing;

import com.jitrace.app.organisation.persistence.RowLocks;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Reads and writes the table {@code sscc_serial} in the open database. */
@Dependent
class SsccSerialRepository {

    private final Session session;

    @Inject
    SsccSerialRepository(Session session) {
        this.session = session;
    }

    SsccCounter lockOrCreate(String prefix) {
        return RowLocks.lock(session, SsccCounter.class, prefix).orElseGet(() -> {
            SsccCounter first = new SsccCounter(prefix);
            session.persist(first);
            return first;
        });
    }
}
