package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** What this package reads from the tables of others. */
@Dependent
class FactorQueries {

    private final Session session;

    @Inject
    FactorQueries(Session session) {
        this.session = session;
    }

    boolean isRequired(SignedIn who) {
        return Sql.of("SELECT requires_factor FROM organisation WHERE id = ?", who.organisationId())
                        .number(session)
                == 1;
    }
}
