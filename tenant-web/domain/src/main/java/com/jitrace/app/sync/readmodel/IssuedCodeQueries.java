package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** The codes that the chain has certified for the brand whose database is open. */
@Dependent
public class IssuedCodeQueries {
    private final Session session;

    @Inject
    IssuedCodeQueries(Session session) {
        this.session = session;
    }

    /** The rows {@code ref} of their batches. */
    public static Sql certifiedBatches() {
        return Sql.of("SELECT ref FROM rm_batch");
    }

    /** Under all licences together. */
    public long count() {
        return Sql.of("SELECT COALESCE(SUM(issued), 0) FROM rm_licence").number(session);
    }
}
