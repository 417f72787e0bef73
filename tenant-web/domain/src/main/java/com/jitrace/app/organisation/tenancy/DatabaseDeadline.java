package com.jitrace.app.organisation.tenancy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.BitSet;
import java.util.IdentityHashMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Limits how long this thread waits for a database server, until it is closed. It measures only the waits, so a slow or cold web node does not
 * reach it. A server that has failed the thread once is not asked again.
 */
public final class DatabaseDeadline implements AutoCloseable {
    private static final ThreadLocal<@Nullable DatabaseDeadline> CURRENT = new ThreadLocal<>();

    /** How long public requests and readiness wait. */
    public record Limit(Duration duration) {
        /** Limits the wait for a connection, and for the answer to each statement. */
        public DatabaseDeadline forReading() {
            return new DatabaseDeadline(duration, true);
        }

        /** Limits only the wait for a connection, because a change may have to wait for a lock. */
        public DatabaseDeadline forChanging() {
            return new DatabaseDeadline(duration, false);
        }
    }

    private record Loan(int server, int usualMillis) {}

    private final @Nullable DatabaseDeadline outer = CURRENT.get();
    private final Duration limit;
    private final boolean limitsStatements;
    private final BitSet failedServers = new BitSet();
    private final IdentityHashMap<Connection, Loan> loans = new IdentityHashMap<>();
    private boolean inTransaction;

    private DatabaseDeadline(Duration limit, boolean limitsStatements) {
        this.limit = limit;
        this.limitsStatements = limitsStatements;
        CURRENT.set(this);
    }

    static Optional<DatabaseDeadline> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Whether a server has failed this thread, whichever exception the transaction manager has made of that. */
    public static boolean wasMissed() {
        return current().filter(deadline -> !deadline.failedServers.isEmpty()).isPresent();
    }

    static void noteTransaction(boolean open) {
        current().ifPresent(deadline -> deadline.inTransaction = open);
    }

    boolean hasFailed(int server) {
        return failedServers.get(server);
    }

    /** Its exception is unchecked, because Hibernate would write two lines to the log for each scan. */
    Connection borrow(int server, DatabaseServerPool pool) {
        if (hasFailed(server)) {
            throw new NoConnectionException("database server " + server + " has just failed").unchecked();
        }
        try {
            Connection connection = pool.borrowWithin(limit);
            if (inTransaction) {
                // only this thread can enlist one, and the pool now has a valid one at hand
                connection = pool.exchange(connection);
            }
            return limited(server, pool, connection);
        } catch (SQLException e) {
            failedServers.set(server);
            throw new NoConnectionException(String.valueOf(e.getMessage()), e).unchecked();
        }
    }

    private Connection limited(int server, DatabaseServerPool pool, Connection connection) throws SQLException {
        try {
            loans.put(connection, new Loan(server, connection.getNetworkTimeout()));
            if (limitsStatements) {
                connection.setNetworkTimeout(Runnable::run, (int) limit.toMillis());
            }
            return connection;
        } catch (SQLException e) {
            pool.giveBack(connection);
            throw e;
        }
    }

    /** Call it before the connection goes back to its pool. */
    void release(Connection connection) {
        Loan loan = loans.remove(connection);
        if (loan != null) {
            try {
                connection.setNetworkTimeout(Runnable::run, loan.usualMillis());
            } catch (SQLException closedByTheDriver) {
                failedServers.set(loan.server());
            }
        }
    }

    @Override
    public void close() {
        CURRENT.set(outer);
    }
}
