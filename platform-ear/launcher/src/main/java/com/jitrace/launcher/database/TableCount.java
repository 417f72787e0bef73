package com.jitrace.launcher.database;

import com.jitrace.launcher.home.ScratchFolder;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.StartFailedException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** How many tables JiTrace has on a database server. Managed servers limit that number. */
public record TableCount(long tables, long organisations) {
    /** Four fifths of the 50,000 at which Google Cloud SQL ends its service level agreement. */
    private static final long TABLES_WITHOUT_NOTE_MAX = 40_000;

    public static TableCount on(External server) {
        try (ScratchFolder stores = ScratchFolder.create();
                Connection connection = new DatabaseAdminAccess(
                                server.url(), DatabaseTlsOptions.options(server, stores.path()), server.administrator())
                        .connect()) {
            List<String> databases = InstalledDatabaseState.databasesOn(connection);
            long tables = 0;
            for (String database : databases) {
                tables += JdbcStatements.tables(connection, database).size();
            }
            return new TableCount(
                    tables,
                    databases.stream()
                            .filter(name -> !name.equals(InstalledDatabaseState.CONTROL))
                            .count());
        } catch (SQLException e) {
            throw new StartFailedException(
                    "The tables at " + server.url() + " cannot be counted: " + DatabaseConnectionResult.reason(e), e);
        }
    }

    /** Throws if they come near the limit of a managed server. */
    public String check() {
        String count = tables + " for " + organisations + " organisations";
        if (tables > TABLES_WITHOUT_NOTE_MAX) {
            throw new StartFailedException(count + ". A managed MySQL may support only 50,000: add a database server");
        }
        return count;
    }
}
