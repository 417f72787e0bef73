package com.jitrace.app.organisation.tenancy;

import java.sql.SQLException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A database and the server that has it.
 *
 * @param moves how many moves of the database have begun
 */
record DatabasePlacement(String database, int server, int moves) {
    static final DatabasePlacement CONTROL = new DatabasePlacement("jitracecontrol", DatabaseServers.FIRST, 0);

    /** MySQL manual, "Server Error Message Reference": unknown database, unknown table. */
    private static final Set<Integer> NOT_HERE = Set.of(1049, 1146);

    private static final int CAUSES_MAX = 20;

    static DatabasePlacement initial(OrganisationId organisation, int server) {
        return new DatabasePlacement(organisation.databaseName(), server, 0);
    }

    /** Hibernate's tenant identifier, which {@link TenantConnectionProvider} reads. */
    String tenant() {
        return server == DatabaseServers.FIRST ? database : database + "@" + server;
    }

    /** Whether a move of the database would explain this failure. If so, nothing was committed. */
    static boolean mayBeOutdated(Throwable failure) {
        @Nullable Throwable cause = failure;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            if (cause instanceof NoConnectionException
                    || (cause instanceof SQLException sql && NOT_HERE.contains(sql.getErrorCode()))) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }
}
