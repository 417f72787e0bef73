package com.jitrace.app.start;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Asks the open database whether it answers. */
@Dependent
class DatabasePingQueries {

    private final Session session;

    @Inject
    DatabasePingQueries(Session session) {
        this.session = session;
    }

    long ping() {
        return Sql.of("SELECT 1").number(session);
    }
}
