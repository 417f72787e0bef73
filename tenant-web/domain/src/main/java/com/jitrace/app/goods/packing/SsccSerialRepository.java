package com.jitrace.app.goods.packing;

import com.jitrace.app.organisation.persistence.RowLocks;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code sscc_serial} in the open database. */
@Dependent
class SsccSerialRepository {

    private final Session session;

    @Inject
    SsccSerialRepository(Session session) {
        this.session = session;
    }

    Optional<SsccCounter> lock(String id) {
        return RowLocks.lock(session, SsccCounter.class, id);
    }

    void insert(SsccCounter ssccSerial) {
        session.persist(ssccSerial);
    }
}
