package com.jitrace.launcher.database;

import com.jitrace.launcher.home.ScratchFolder;
import com.jitrace.launcher.settings.Settings.DatabaseChoice.External;
import com.jitrace.launcher.trouble.CannotStart;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** How many tables JiTrace has on a database server. Managed servers limit that number. */
public record TableCount(long tables, long organisations) {
    /** Four fifths of the 50,000 at which Google Cloud SQL ends its service level agreement. */
    private static final long TABLES_WITHOUT_NOTE_MAX = 40_000;

    public static TableCount on(External server) {
        try (ScratchFolder stores = ScratchFolder.create();
                Connection connection = new Access(
                                server.url(), Protection.options(server, stores.path()), server.administrator())
                        .connect()) {
            List<String> databases = Installed.databasesOn(connection);
            long tables = 0;
            for (String database : databases) {
                tables += Queries.tables(connection, database).size();
            }
            return new TableCount(
                    tables,
                    databases.stream()
                            .filter(name -> !name.equals(Installed.CONTROL))
                            .count());
        } catch (SQLException e) {
            throw new CannotStart("The tables at " + server.url() + " cannot be counted: " + Attempt.reason(e), e);
        }
    }

    /** Throws if they come near the limit of a managed server. */
    public String check() {
        String count = tables + " for " + organisations + " organisations";
        if (tables > TABLES_WITHOUT_NOTE_MAX) {
            throw new CannotStart(count + ". A managed MySQL may support only 50,000: add a database server");
        }
        return count;
    }
}
