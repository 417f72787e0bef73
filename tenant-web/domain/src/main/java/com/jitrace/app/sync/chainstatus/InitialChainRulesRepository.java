package com.jitrace.app.sync.chainstatus;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Map;
import org.hibernate.Session;

/** Reads and writes the table {@code first_rules} in the open database. */
@Dependent
public class InitialChainRulesRepository {

    private final Session session;

    @Inject
    InitialChainRulesRepository(Session session) {
        this.session = session;
    }

    /** The rules when no setting names them. A lone node waits for no other, so it raises them, and they stay raised when others join. */
    public ChainRulesVersion stored(Map<String, Integer> rulesOfPeers) {
        if (rulesOfPeers.isEmpty()) {
            Sql.of("UPDATE first_rules SET version = GREATEST(version, ?)", ChainRulesVersion.NEWEST.version())
                    .execute(session);
        }
        return new ChainRulesVersion(
                (int) Sql.of("SELECT version FROM first_rules").number(session));
    }
}
