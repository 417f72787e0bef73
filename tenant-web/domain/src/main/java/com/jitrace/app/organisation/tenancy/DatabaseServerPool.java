package com.jitrace.app.organisation.tenancy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** The application server's pool of connections to one database server. */
final class DatabaseServerPool {
    private static final Logger LOG = Logger.getLogger(DatabaseServerPool.class.getName());

    /** Threads that may wait for a silent server. With its 48 connections, that leaves nearly half of the 200 HTTP threads to scans. */
    private static final int WAITING_MAX = 64;

    /** They inherit nothing, so that the application server does not count their connections for the request that started them. */
    private static final Executor BORROWERS = Executors.newCachedThreadPool(Thread.ofPlatform()
            .daemon()
            .name("jitrace-borrower")
            .inheritInheritableThreadLocals(false)
            .factory());

    private final int server;
    private final DataSource pool;
    private final ConnectionShares shares;
    private final ReentrantLock retrying = new ReentrantLock();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicLong triedAt = new AtomicLong(System.nanoTime());
    private volatile OptionalLong servedAt = OptionalLong.empty();
    private volatile boolean failing;
    private volatile boolean checked;

    /** Whether a wait has run out since the pool last gave a connection. */
    private volatile boolean silent;

    DatabaseServerPool(int server, DataSource pool) {
        this.server = server;
        this.pool = pool;
        this.shares = new ConnectionShares(server);
    }

    @SuppressWarnings("BanJNDI") // a constant name and a number, in the server's own directory
    static DataSource lookUp(int server) {
        String name = "jdbc/jitrace" + (server == DatabaseServers.FIRST ? "" : "-" + server);
        try {
            return InitialContext.doLookup(name);
        } catch (NamingException e) {
            throw new NoConnectionException("the connection pool " + name + " is not defined on this server", e)
                    .unchecked();
        }
    }

    Connection borrow() throws NoConnectionException {
        return borrow(this::connect);
    }

    /** Within the share of the organisation for which this thread works. Call {@link #endShare} when the connection is closed. */
    Connection borrowWithinShare() throws NoConnectionException {
        return borrow(shares.forThisThread(this::connect));
    }

    /** Gives a connection back, and borrows another on this thread without waiting for the share again. */
    Connection exchange(Connection connection) throws SQLException {
        try {
            connection.close();
            return borrow(shares.inPlaceOf(connection, this::connect));
        } finally {
            endShare(connection);
        }
    }

    /** Closes a connection that was borrowed within a share. */
    void giveBack(Connection connection) throws SQLException {
        try {
            connection.close();
        } finally {
            endShare(connection);
        }
    }

    void endShare(Connection connection) {
        shares.end(connection);
    }

    /** Only one thread at a time waits for a further server that has failed, so that the other servers' organisations still find threads. */
    private Connection borrow(ConnectionShares.Lender lender) throws NoConnectionException {
        if (!failing || server == DatabaseServers.FIRST) {
            return waitFor(lender);
        } else if (!retrying.tryLock()) {
            throw noAnswer();
        }
        try {
            Connection connection = waitFor(lender);
            failing = false;
            return connection;
        } finally {
            retrying.unlock();
        }
    }

    /**
     * Borrows on another thread, because nothing can end the pool's test of a connection to a silent server. Once a wait has run out, callers fail
     * at once, and only start a further attempt now and then. The limit includes the wait for the share.
     */
    Connection borrowWithin(Duration limit) throws NoConnectionException {
        if (silent) {
            long last = triedAt.get();
            if (System.nanoTime() - last > limit.toNanos() && triedAt.compareAndSet(last, System.nanoTime())) {
                borrowElsewhere(this::connect).cancel(false);
            }
            throw noAnswer();
        }
        CompletableFuture<Connection> attempt = borrowElsewhere(shares.forThisThread(this::connect));
        try {
            return await(attempt, limit);
        } catch (ExecutionException e) {
            throw new NoConnectionException(String.valueOf(e.getMessage()), e);
        } catch (TimeoutException e) {
            silent = !isServing(limit);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (attempt.cancel(false) || attempt.isCompletedExceptionally()) {
            throw noAnswer();
        }
        silent = false;
        return attempt.join();
    }

    /** A pool that is growing opens one connection after the other. It gets half as long again, since its server does answer. */
    private Connection await(CompletableFuture<Connection> attempt, Duration limit)
            throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return attempt.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            if (!isServing(limit)) {
                throw e;
            }
            return attempt.get(limit.toNanos() / 2, TimeUnit.NANOSECONDS);
        }
    }

    private boolean isServing(Duration limit) {
        return servedAt.stream().anyMatch(last -> System.nanoTime() - last < limit.toNanos() / 2);
    }

    /** A connection that comes after the result was cancelled goes back to the pool. */
    private CompletableFuture<Connection> borrowElsewhere(ConnectionShares.Lender lender) {
        CompletableFuture<Connection> result = new CompletableFuture<>();
        BORROWERS.execute(() -> {
            try {
                Connection connection = borrow(lender);
                if (!result.complete(connection)) {
                    giveBack(connection);
                }
            } catch (SQLException | RuntimeException e) {
                LOG.log(Level.FINE, "no connection for a public request", e);
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    /**
     * A statement that is prepared on the server would outlive the role under which it was prepared. The server is asked, because the driver takes
     * its options from the pool's properties as well as from the URL. Closes the connection if it throws.
     */
    private void refuseServerPreparedStatements(Connection connection) throws SQLException {
        try {
            connection.prepareStatement("SELECT 1").close();
            if (!SchemaCloneScript.column(connection, "SHOW SESSION STATUS LIKE 'Com_stmt_prepare'", 2)
                    .contains("0")) {
                throw new StartRefusedException("The connection pool of database server " + server
                        + " prepares statements on the server: set useServerPrepStmts=false");
            }
        } catch (SQLException | StartRefusedException e) {
            try (connection) {
                throw e;
            }
        }
    }

    private NoConnectionException noAnswer() {
        return new NoConnectionException("database server " + server + " does not answer");
    }

    private Connection waitFor(ConnectionShares.Lender lender) throws NoConnectionException {
        if (silent && waiting.get() >= WAITING_MAX) {
            throw noAnswer();
        }
        waiting.incrementAndGet();
        try {
            return lender.lend();
        } finally {
            waiting.decrementAndGet();
        }
    }

    /** The pool reports a database that is away, and its own exhaustion, without an SQL state. */
    private Connection connect() throws NoConnectionException {
        try {
            Connection connection = pool.getConnection();
            if (!checked) {
                refuseServerPreparedStatements(connection);
                checked = true;
            }
            servedAt = OptionalLong.of(System.nanoTime());
            silent = false;
            return connection;
        } catch (SQLException e) {
            failing = true;
            throw new NoConnectionException("database server " + server + ": " + e.getMessage(), e);
        }
    }
}
