package com.jitrace.launcher.database;

import com.jitrace.launcher.settings.LauncherSettings;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.settings.LauncherSettings.Login;
import com.jitrace.launcher.trouble.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** How the administrator reaches a database server that runs. */
public record DatabaseAdminAccess(String url, String options, Login administrator) {
    /** Values cross as text that any server reads back: times in UTC, small numbers as numbers. */
    private static final String PLAIN =
            "characterEncoding=UTF-8&connectionTimeZone=UTC&forceConnectionTimeZoneToSession=true"
                    + "&tinyInt1isBit=false&connectTimeout=" + DatabaseConnectionResult.CONNECT_MILLIS_MAX;

    /** A server that has gone silent, or waits for room on its disk, must not hold up a move or a backup for ever. */
    private static final int ANSWER_SECONDS_MAX = 600;

    /** The server's time-out is set once; the driver would set and reset it for each table that is read row by row. */
    private static final String TIMEOUTS = "socketTimeout=" + ANSWER_SECONDS_MAX * 1000
            + "&netTimeoutForStreamingResults=0&sessionVariables=net_write_timeout=" + ANSWER_SECONDS_MAX;

    public static DatabaseAdminAccess to(RunningDatabase database) {
        return new DatabaseAdminAccess(database.url(), database.options(), database.administrator());
    }

    /**
     * The database of a running product.
     *
     * @param tmp folder for files that the driver reads
     */
    public static DatabaseAdminAccess ofRunning(LauncherSettings settings, Path tmp) {
        if (settings.database() instanceof External external) {
            return new DatabaseAdminAccess(
                    external.url(), DatabaseTlsOptions.options(external, tmp), external.administrator());
        }
        Path address = settings.home().resolve(EmbeddedDatabase.ADDRESS);
        Path password = settings.home().resolve("keys/" + EmbeddedDatabase.ADMINISTRATOR_PASSWORD + ".password");
        try {
            return new DatabaseAdminAccess(
                    Files.readString(address).strip(),
                    EmbeddedDatabase.OPTIONS,
                    new Login(
                            EmbeddedDatabase.ADMINISTRATOR,
                            Files.readString(password).strip()));
        } catch (IOException e) {
            throw new StartFailedException(
                    "The running database cannot be found (" + address + "). If the product is starting, wait until"
                            + " it is ready; otherwise stop it and try again",
                    e);
        }
    }

    public Connection connect() throws SQLException {
        return DriverManager.getConnection(
                url + "?" + options + "&" + PLAIN + "&" + TIMEOUTS, administrator.user(), administrator.password());
    }
}
