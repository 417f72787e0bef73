package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** Reads and writes the table {@code read_model_rebuild} in the open database. */
@Dependent
public class ReadModelRebuildRepository {
    private static final Sql REQUESTED = Sql.of("SELECT MAX(version) FROM read_model_rebuild");

    private final Session session;

    @Inject
    ReadModelRebuildRepository(Session session) {
        this.session = session;
    }

    /** Whether a migration has left sums that the next rebuild completes. */
    public boolean isRequested() {
        return REQUESTED.number(session) > 0;
    }

    long requestedVersion() {
        return REQUESTED.number(session);
    }

    void deleteUpTo(long version) {
        Sql.of("DELETE FROM read_model_rebuild WHERE version <= ?", version).execute(session);
    }
}
