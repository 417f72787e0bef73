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

    Optional<SsccSerial> lock(String id) {
        return RowLocks.lock(session, SsccSerial.class, id);
    }

    void insert(SsccSerial ssccSerial) {
        session.persist(ssccSerial);
    }
}
