package com.jitrace.app.organisation.tenancy;

import java.sql.SQLException;
import java.util.Set;
import org.hibernate.StaleStateException;
import org.jspecify.annotations.Nullable;

/**
 * Recognises a transaction that another one was faster than. The server has undone it or could not let it wait longer, so the same work can succeed
 * when it begins again and reads what the other one wrote.
 */
public final class TransactionConflict {
    private static final int RECORD_CHANGED = 1020;
    private static final int LOCK_WAIT_TIMEOUT = 1205;
    private static final int DEADLOCK = 1213;
    private static final int TABLE_REPLACED = 1412;

    /** MySQL manual, "Server Error Message Reference"; 1020 comes from MariaDB with {@code innodb_snapshot_isolation}. */
    private static final Set<Integer> CODES = Set.of(RECORD_CHANGED, LOCK_WAIT_TIMEOUT, DEADLOCK, TABLE_REPLACED);

    private static final String SERIALISATION_FAILURE = "40001";
    private static final int CAUSES_MAX = 20;

    private TransactionConflict() {}

    public static boolean isIn(Throwable thrown) {
        @Nullable Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < CAUSES_MAX; depth++) {
            // Hibernate found fewer rows than it had read: the other transaction removed one
            if (cause instanceof StaleStateException || cause instanceof SQLException sql && isIn(sql)) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }

    private static boolean isIn(SQLException e) {
        return CODES.contains(e.getErrorCode()) || SERIALISATION_FAILURE.equals(e.getSQLState());
    }
}
