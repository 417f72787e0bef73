package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.InstalledDatabaseState;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.placement.DatabaseServerList;
import com.jitrace.launcher.placement.PlacementTable;
import com.jitrace.launcher.settings.DatabaseSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Runs each file of a dump on the server with the number that it came from, or on the first if the settings have no such server. */
final class DatabaseRestore {
    private final DatabaseServerList servers;
    private final Set<Integer> missing = new TreeSet<>();

    private DatabaseRestore(DatabaseServerList servers) {
        this.servers = servers;
    }

    /** Throws unless each server works and has no database of JiTrace. */
    static DatabaseRestore onto(DatabaseServerList servers) throws SQLException {
        for (int server : servers.numbers()) {
            servers.prepare(server);
            if (!InstalledDatabaseState.databasesOn(servers.connection(server)).isEmpty()) {
                throw new StartFailedException("The database at "
                        + servers.access(server).url() + " has data of JiTrace already: choose an empty server ("
                        + DatabaseSettings.name(server, "URL") + ")");
            }
        }
        return new DatabaseRestore(servers);
    }

    void run(String file, String sql) throws SQLException {
        int server = DatabaseDump.serverOf(file);
        if (!servers.numbers().contains(server)) {
            missing.add(server);
            server = External.FIRST;
        }
        Connection connection = servers.connection(server);
        connection.setAutoCommit(false);
        for (String line : (Iterable<String>) sql.lines()::iterator) {
            JdbcStatements.execute(connection, line.substring(0, line.length() - 1));
        }
        connection.commit();
        connection.setAutoCommit(true);
    }

    /** Records where the organisations are now. */
    void finish(Consumer<String> say) throws SQLException {
        new PlacementTable(servers).restoredOnto(servers.numbers());
        missing.forEach(server -> say.accept(
                "The settings have no database server " + server + ", so its organisations are now on server 1."));
    }

    /** Drops what was restored. A server that fails at that is added to the restore's failure. */
    void undo(Exception failure) {
        for (int server : servers.numbers()) {
            try {
                Connection connection = servers.connection(server);
                JdbcStatements.execute(connection, "ROLLBACK");
                for (String database : InstalledDatabaseState.databasesOn(connection)) {
                    JdbcStatements.execute(connection, "DROP DATABASE `" + database + "`");
                }
            } catch (SQLException e) {
                failure.addSuppressed(e);
            }
        }
    }
}
