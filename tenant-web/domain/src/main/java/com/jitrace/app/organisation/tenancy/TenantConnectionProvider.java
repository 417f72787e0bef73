package com.jitrace.app.organisation.tenancy;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.hibernate.engine.jdbc.connections.spi.MultiTenantConnectionProvider;
import org.hibernate.service.UnknownUnwrapTypeException;
import org.jspecify.annotations.Nullable;

/**
 * Gives out connections of the single JTA pool, each restricted to one database. The pool's user cannot read anything; the role of the database is
 * set before each use, unless the connection has it from its last one.  Hibernate creates this object itself
 * (persistence.xml), so it looks up the pool by name.
 */
public final class TenantConnectionProvider implements MultiTenantConnectionProvider<String> {
    private static final long serialVersionUID = 1L;
    static final String POOL = "jdbc/jitrace";

    private static final String NO_CONNECTION = "08001";
    private static final Pattern DATABASE = Pattern.compile("[a-z0-9]{3,32}");

    private static final AtomicInteger LENT = new AtomicInteger();

    /** Cached, because a look-up takes as long as a query. */
    private transient volatile @Nullable DataSource found;

    public TenantConnectionProvider() {}

    /** For environments without JNDI. */
    public TenantConnectionProvider(DataSource pool) {
        found = pool;
    }

    /** Number of connections that transactions of this process use now. */
    public static int lent() {
        return LENT.get();
    }

    /** Hibernate reads product and version of the server from it when it starts. */
    @Override
    public Connection getAnyConnection() throws SQLException {
        return ReadableMetaData.of(pool().getConnection());
    }

    @Override
    public void releaseAnyConnection(Connection connection) throws SQLException {
        connection.close();
    }

    @Override
    public Connection getConnection(String database) throws SQLException {
        if (!DATABASE.matcher(database).matches()) {
            throw new SQLException("not the name of a database: " + database);
        }
        Connection connection = borrow();
        try {
            // the driver knows its catalogue without asking, and it is set only after the role
            if (!database.equals(connection.getCatalog())) {
                switchTo(connection, database);
            }
            LENT.incrementAndGet();
            return connection;
        } catch (SQLException e) {
            try (connection) {
                forgetDatabase(connection);
            } catch (SQLException further) {
                e.addSuppressed(further);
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
    public void releaseConnection(String database, Connection connection) throws SQLException {
        LENT.decrementAndGet();
        connection.close();
    }

    /** The server's pool reports a database that is away, and its own exhaustion, without an SQL state. */
    private Connection borrow() throws SQLException {
        DataSource pool = pool();
        try {
            return pool.getConnection();
        } catch (SQLException e) {
            throw new SQLTransientConnectionException(e.getMessage(), NO_CONNECTION, e);
        }
    }

    @SuppressWarnings("BanJNDI") // a constant name in the server's own directory
    private DataSource pool() throws SQLException {
        DataSource known = found;
        if (known != null) {
            return known;
        }
        try {
            DataSource looked = InitialContext.doLookup(POOL);
            found = looked;
            return looked;
        } catch (NamingException e) {
            throw new SQLException("the connection pool " + POOL + " is not defined on this server", e);
        }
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
