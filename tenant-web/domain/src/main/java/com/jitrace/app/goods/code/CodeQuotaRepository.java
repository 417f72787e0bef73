package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.persistence.RowLocks;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Reads and writes the table {@code code_quota} in the open database. */
@Dependent
class CodeQuotaRepository {
    private static final int ONLY = 1;

    private final Session session;

    @Inject
    CodeQuotaRepository(Session session) {
        this.session = session;
    }

    /**
     * Keeps other transactions from reserving codes until this one ends. It must be the transaction's first read, so that later reads see the codes
     * that others have reserved.
     */
    void lock() {
        if (RowLocks.lock(session, CodeQuotaLock.class, ONLY)
                .filter(row -> row.id == ONLY)
                .isEmpty()) {
            throw new IllegalStateException("the row that guards the quota is missing");
        }
    }
}
