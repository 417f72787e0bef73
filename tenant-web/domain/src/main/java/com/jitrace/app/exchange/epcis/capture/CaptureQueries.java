package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class CaptureQueries {
    static final Sql HEIGHT = Sql.of("SELECT height FROM rm_cursor");

    private final Session session;

    @Inject
    CaptureQueries(Session session) {
        this.session = session;
    }

    long height() {
        return HEIGHT.number(session);
    }

    static void dropAllPending(EpcisCaptureRepository rows) {
        rows.drop(Sql.of("TRUE"));
    }
}
