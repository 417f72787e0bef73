package com.jitrace.launcher.placement;

import com.jitrace.launcher.database.AdditionalDatabaseServer;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.settings.DatabaseSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The database servers of the settings, with the administrator's connection to each one that was needed. For one thread. */
public final class DatabaseServerList implements AutoCloseable {
    private static final String LOCK = "jitrace.placement";
    private static final int LOCK_WAIT_SECONDS_MAX = 5;

    private final DatabaseAdminAccess first;
    private final List<AdditionalDatabaseServer> further;
    private final Map<Integer, Connection> connections = new HashMap<>();

    public DatabaseServerList(DatabaseAdminAccess first, List<AdditionalDatabaseServer> further) {
        this.first = first;
        this.further = further;
    }

    /** In ascending order. */
    public List<Integer> numbers() {
        return Stream.concat(Stream.of(External.FIRST), further.stream().map(AdditionalDatabaseServer::number))
                .toList();
    }

    public DatabaseAdminAccess access(int server) {
        return server == External.FIRST
                ? first
                : DatabaseAdminAccess.to(further(server).database());
    }

    private AdditionalDatabaseServer further(int server) {
        return further.stream()
                .filter(one -> one.number() == server)
                .findFirst()
                .orElseThrow(() ->
                        new StartFailedException("Database server " + server + " is missing from the settings: set "
                                + DatabaseSettings.name(server, "URL") + " and its logins"));
    }

    /** Throws unless the server can take organisations. */
    public void prepare(int server) {
        if (server != External.FIRST) {
            further(server).prepare();
        }
    }

    /** The same connection at each call, until {@link #close}. */
    public Connection connection(int server) {
        return connections.computeIfAbsent(server, this::connect);
    }

    /** A new connection, which the caller closes. */
    Connection connect(int server) {
        DatabaseAdminAccess access = access(server);
        try {
            return access.connect();
        } catch (SQLException e) {
            throw new StartFailedException(
                    "Database server " + server + " at " + access.url() + " cannot be reached: " + reason(e), e);
        }
    }

    /**
     * The connection, with a lock that keeps other moves and backups away from the server. The lock ends with the connection, so a process that has
     * lost it can change nothing there. It also keeps a move from taking one server under two names for source and target.
     */
    Connection locked(int server) throws SQLException {
        if (!tryLock(connection(server), LOCK)) {
            throw new StartFailedException("A move or a backup is running on database server " + server
                    + ": wait for its end. If none is, the settings name this server twice");
        }
        return connection(server);
    }

    /** Takes the first server's lock; false if a move or a backup has it. */
    boolean tryLockFirst() throws SQLException {
        return tryLock(connection(External.FIRST), LOCK);
    }

    static boolean tryLock(Connection connection, String name) throws SQLException {
        return JdbcStatements.texts(connection, "SELECT GET_LOCK('" + name + "', " + LOCK_WAIT_SECONDS_MAX + ")")
                .contains("1");
    }

    /** The first line of the message; the driver adds further ones. */
    static String reason(Exception e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    }

    /** Ends the connections and their locks. A later call connects again. */
    @Override
    public void close() throws SQLException {
        for (Connection connection : connections.values()) {
            connection.close();
        }
        connections.clear();
    }
}
