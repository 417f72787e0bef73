package com.jitrace.launcher.placement;

import com.jitrace.launcher.database.AdditionalDatabaseServer;
import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Transactions that see the databases of all servers at one moment. They last until the {@link DatabaseServerList} are closed, and no move runs meanwhile. */
public record CrossServerDatabaseSnapshot(List<Part> parts) {
    /** An organisation may be created between the list of the databases and the snapshot, or a gate may stay in use; then all begins again. */
    private static final int TRIES_MAX = 5;

    /** The error code of MySQL and MariaDB. */
    private static final int TABLE_DEFINITION_CHANGED = 1412;

    private static final int GATE_WAIT_SECONDS_MAX = 3;

    /** After this time the server opens the gate of a backup that hangs. */
    private static final int GATE_CLOSED_SECONDS_MAX = 20;

    /** What one server has. */
    public record Part(int server, Connection connection, List<String> databases, Savepoint start) {
        /** Keeps the moment and frees the tables that were read: for each further table the server searches all locks of the transaction. */
        public void releaseTables() throws SQLException {
            connection.rollback(start);
        }
    }

    /** Work that can be begun again with a later snapshot. */
    public interface Reader {
        void read(CrossServerDatabaseSnapshot snapshot) throws IOException, SQLException;
    }

    /** Begins again if a table is younger than the snapshot, as while an organisation is created or migrated. Closes the servers. */
    public static void read(DatabaseServerList servers, Consumer<String> say, Reader reader)
            throws IOException, SQLException {
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            try (servers) {
                reader.read(take(servers, say));
                return;
            } catch (SQLException e) {
                if (e.getErrorCode() != TABLE_DEFINITION_CHANGED) {
                    throw e;
                }
                say.accept("A table was created or changed during the backup");
            }
        }
        throw new StartFailedException(
                "Organisations are being created or migrated: run the backup again a little later");
    }

    public static CrossServerDatabaseSnapshot take(DatabaseServerList servers, Consumer<String> say)
            throws SQLException {
        if (servers.numbers().size() > 1) {
            new DatabaseMoveRecovery(servers, say).finishAll();
        }
        for (int tries = 0; tries < TRIES_MAX; tries++) {
            Map<Integer, List<String>> before = databases(servers);
            try {
                CrossServerDatabaseSnapshot snapshot = begin(servers, before);
                if (databases(servers).equals(before)) {
                    return snapshot;
                }
            } catch (SQLTransactionRollbackException e) {
                say.accept("A long transaction holds up the snapshot: " + DatabaseServerList.reason(e));
            }
        }
        throw new StartFailedException(
                "New organisations or long transactions come in all the time: run the backup again a little later");
    }

    /** The highest block that any of the databases has seen as certified. */
    public long height() throws SQLException {
        long height = 0;
        for (Part part : parts) {
            for (String database : part.databases()) {
                height = Math.max(height, InstalledDatabaseState.heightOf(part.connection(), database));
                part.releaseTables();
            }
        }
        return height;
    }

    private static Map<Integer, List<String>> databases(DatabaseServerList servers) throws SQLException {
        Set<String> onFirst = new TreeSet<>(InstalledDatabaseState.databasesOn(servers.connection(External.FIRST)));
        Map<Integer, List<String>> databases = new TreeMap<>();
        for (OrganisationPlacement placement : new PlacementTable(servers).all()) {
            if (placement.isPaused()) {
                throw new StartFailedException(
                        "The move of " + placement.label() + " is not finished: run it again first");
            } else if (placement.server() != External.FIRST) {
                onFirst.remove(placement.database());
                databases
                        .computeIfAbsent(placement.server(), server -> new ArrayList<>())
                        .add(placement.database());
            }
        }
        databases.put(External.FIRST, List.copyOf(onFirst));
        return databases;
    }

    /** While their gates are closed the further servers commit nothing, so all snapshots show the moment of the first server's. */
    private static CrossServerDatabaseSnapshot begin(DatabaseServerList servers, Map<Integer, List<String>> databases)
            throws SQLException {
        List<Connection> gates = new ArrayList<>();
        try {
            for (int server : databases.keySet()) {
                servers.connection(server).setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
                servers.connection(server).setAutoCommit(false);
                if (server != External.FIRST) {
                    gates.add(servers.connect(server));
                }
            }
            for (Connection gate : gates) {
                closeGate(gate);
            }
            List<Part> parts = new ArrayList<>();
            for (Map.Entry<Integer, List<String>> server : databases.entrySet()) {
                Connection connection = servers.connection(server.getKey());
                JdbcStatements.execute(connection, "START TRANSACTION WITH CONSISTENT SNAPSHOT");
                parts.add(new Part(server.getKey(), connection, server.getValue(), connection.setSavepoint()));
            }
            for (Connection gate : gates) {
                // throws if the server has opened the gate too early
                JdbcStatements.execute(gate, "ROLLBACK");
            }
            return new CrossServerDatabaseSnapshot(parts);
        } finally {
            for (Connection gate : gates) {
                gate.close();
            }
        }
    }

    private static void closeGate(Connection gate) throws SQLException {
        JdbcStatements.execute(
                gate,
                "SET SESSION innodb_lock_wait_timeout = " + GATE_WAIT_SECONDS_MAX + ", wait_timeout = "
                        + GATE_CLOSED_SECONDS_MAX);
        JdbcStatements.execute(gate, "START TRANSACTION");
        JdbcStatements.execute(
                gate, "SELECT id FROM " + AdditionalDatabaseServer.COMMIT_GATE + " WHERE id = 1 FOR UPDATE");
    }
}
