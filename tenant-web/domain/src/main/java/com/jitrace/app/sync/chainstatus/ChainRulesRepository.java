package com.jitrace.app.sync.chainstatus;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Reads and writes the table {@code first_rules} in the open database. */
@Dependent
class ChainRulesRepository {

    private final Session session;

    @Inject
    ChainRulesRepository(Session session) {
        this.session = session;
    }

    ChainRulesVersion stored() {
        return new ChainRulesVersion(
                (int) Sql.of("SELECT version FROM first_rules").number(session));
    }

    /** A lower version than the stored one changes nothing. */
    void raiseTo(ChainRulesVersion rules) {
        Sql.of("UPDATE first_rules SET version = GREATEST(version, ?)", rules.version())
                .execute(session);
    }
}
