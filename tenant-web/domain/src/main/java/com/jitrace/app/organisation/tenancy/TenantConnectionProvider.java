package com.jitrace.app.organisation.tenancy;

import com.jitrace.app.organisation.tenancy.orm.MariaDbMetadataAdapter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.hibernate.engine.jdbc.connections.spi.MultiTenantConnectionProvider;
import org.hibernate.service.UnknownUnwrapTypeException;

/**
 * Gives out connections of the database servers' JTA pools, each restricted to one database. The pool's user cannot read anything; the role of the database is
 * set before each use, unless the connection has it from its last one.  Hibernate creates this object itself
 * (persistence.xml), so it looks up the pools by name.
 */
public final class TenantConnectionProvider implements MultiTenantConnectionProvider<String> {
    private static final long serialVersionUID = 1L;

    /** As {@link DatabasePlacement#tenant} writes it. */
    private static final Pattern TENANT = Pattern.compile("([a-z0-9]{3,32})(?:@([0-9]{1,2}))?");

    private static final AtomicInteger LENT = new AtomicInteger();

    /** Cached, because a look-up takes as long as a query. */
    private final transient Map<Integer, DatabaseServerPool> pools = new ConcurrentHashMap<>();

    private final transient IntFunction<DataSource> lookUp;

    public TenantConnectionProvider() {
        this(DatabaseServerPool::lookUp);
    }

    /** For environments without JNDI: the function gives the pool for a server's number. */
    public TenantConnectionProvider(IntFunction<DataSource> lookUp) {
        this.lookUp = lookUp;
    }

    /** Number of connections that transactions of this process use now. */
    public static int lent() {
        return LENT.get();
    }

    /** Hibernate reads product and version of the server from it when it starts. */
    @Override
    public Connection getAnyConnection() throws SQLException {
        return MariaDbMetadataAdapter.of(pool(DatabaseServers.FIRST).borrow());
    }

    @Override
    public void releaseAnyConnection(Connection connection) throws SQLException {
        connection.close();
    }

    @Override
    public Connection getConnection(String tenant) throws SQLException {
        Matcher parts = TENANT.matcher(tenant);
        if (!parts.matches()) {
            throw new SQLException("not the name of a database: " + tenant);
        }
        String database = parts.group(1);
        Connection connection =
                borrow(parts.group(2) == null ? DatabaseServers.FIRST : Integer.parseInt(parts.group(2)));
        try {
            // the driver knows its catalogue without asking, and it is set only after the role
            if (!database.equals(connection.getCatalog())) {
                switchTo(connection, database);
            }
            LENT.incrementAndGet();
            return connection;
        } catch (SQLException e) {
            try (connection) {
                try {
                    forgetDatabase(connection);
                } finally {
                    endDeadline(connection);
                }
            } catch (SQLException further) {
                e.addSuppressed(further);
            } finally {
                endShare(connection);
            }
            throw e;
        }
    }

    private static void switchTo(Connection connection, String database) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET ROLE `" + database + "`");
        }
        connection.setCatalog(database);
    }

    /** After half a switch the role may not fit the catalogue; with this one, which every user may name, the next use switches again. */
    private static void forgetDatabase(Connection connection) throws SQLException {
        try {
            connection.setCatalog("information_schema");
        } catch (SQLException e) {
            connection.abort(Runnable::run);
            throw e;
        }
    }

    @Override
    public void releaseConnection(String tenant, Connection connection) throws SQLException {
        LENT.decrementAndGet();
        try (connection) {
            endDeadline(connection);
        } finally {
            endShare(connection);
        }
    }

    private void endShare(Connection connection) {
        pools.values().forEach(pool -> pool.endShare(connection));
    }

    private static void endDeadline(Connection connection) {
        DatabaseDeadline.current().ifPresent(deadline -> deadline.release(connection));
    }

    private Connection borrow(int server) throws SQLException {
        DatabaseServerPool pool = pool(server);
        Optional<DatabaseDeadline> deadline = DatabaseDeadline.current();
        return deadline.isPresent() ? deadline.get().borrow(server, pool) : pool.borrowWithinShare();
    }

    private DatabaseServerPool pool(int server) {
        return pools.computeIfAbsent(server, number -> new DatabaseServerPool(number, lookUp.apply(number)));
    }

    @Override
    public boolean supportsAggressiveRelease() {
        return false;
    }

    @Override
    public boolean isUnwrappableAs(Class<?> type) {
        return false;
    }

    @Override
    public <T> T unwrap(Class<T> type) {
        throw new UnknownUnwrapTypeException(type);
    }
}
