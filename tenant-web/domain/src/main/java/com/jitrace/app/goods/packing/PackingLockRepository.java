package com.jitrace.app.goods.packing;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Lets the imports of a packing line's files take turns, in the open database. */
@Dependent
class PackingLockRepository {

    private final Session session;

    @Inject
    PackingLockRepository(Session session) {
        this.session = session;
    }

    /** Waits for other transactions that have called it, by locking one row. */
    void takeTurn() {
        Sql.of("INSERT INTO packing_lock (id) VALUES (1) ON DUPLICATE KEY UPDATE id = id")
                .execute(session);
    }
}
