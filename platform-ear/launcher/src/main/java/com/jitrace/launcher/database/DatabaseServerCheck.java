package com.jitrace.launcher.database;

import com.jitrace.launcher.home.ScratchFolder;
import com.jitrace.launcher.settings.LauncherSettings.DatabaseChoice.External;
import com.jitrace.launcher.settings.LauncherSettings.Login;
import com.jitrace.launcher.trouble.StartFailedException;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * Finds out what a database server lacks for JiTrace. It creates the lobby, which every installation has, and tries each right of the administrator
 * in a database that it drops again.
 */
public final class DatabaseServerCheck {
    static final int PACKET_BYTES_MIN = 16 << 20;
    private static final int WRONG_PASSWORD = 1045;
    private static final int CONNECT_MILLIS_MAX = 5_000;
    private static final int ANSWER_MILLIS_MAX = 60_000;

    private final External server;
    private final String options;

    private DatabaseServerCheck(External server, String options) {
        this.server = server;
        this.options = options;
    }

    /** One sentence for each fault, with what to do; empty when the server can be used. A sentence is one line without secrets. */
    public static List<String> lacks(External external) {
        try (ScratchFolder stores = ScratchFolder.create()) {
            return new DatabaseServerCheck(external, DatabaseTlsOptions.options(external, stores.path())).find();
        } catch (StartFailedException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    private List<String> find() {
        try (Connection administrator = connect(server.administrator())) {
            DatabaseServerVersion version = DatabaseServerVersion.of(one(administrator, "SELECT VERSION()"));
            if (version.isTooOld()) {
                return List.of("The database at " + server.url() + " is " + version + "; JiTrace needs "
                        + DatabaseServerVersion.NEEDED + ".");
            }
            List<String> faults = new ArrayList<>();
            long packet = Long.parseLong(one(administrator, "SELECT @@max_allowed_packet"));
            if (packet < PACKET_BYTES_MIN) {
                faults.add("The database at " + server.url() + " takes packets of " + packet + " bytes, and files need "
                        + PACKET_BYTES_MIN + ": set max_allowed_packet=16M in its configuration.");
            }
            Optional<String> pool = pool(administrator);
            pool.ifPresent(faults::add);
            if (pool.isEmpty()) {
                new DatabaseAdminRights(administrator, version, server)
                        .lacking()
                        .ifPresent(faults::add);
            }
            return faults;
        } catch (SQLException e) {
            return List.of(refused(e, "administrator", server.administratorSettings(), server.administrator()));
        }
    }

    /** The fault of the pool's login, if it has one. */
    private Optional<String> pool(Connection administrator) {
        try (Connection pool = connect(server.pool())) {
            return pool.isValid(CONNECT_MILLIS_MAX / 1000)
                    ? Optional.empty()
                    : Optional.of("The database at " + server.url() + " does not answer the pool.");
        } catch (SQLException e) {
            String fault = refused(e, "pool", server.poolSettings(), server.pool());
            return Optional.of(isMissing(administrator) ? fault + " " + howToCreate(server.pool()) : fault);
        }
    }

    private boolean isMissing(Connection administrator) {
        try (PreparedStatement query =
                administrator.prepareStatement("SELECT COUNT(*) FROM mysql.user WHERE user = ?")) {
            query.setString(1, server.pool().user());
            try (ResultSet rows = query.executeQuery()) {
                return rows.next() && rows.getInt(1) == 0;
            }
        } catch (SQLException e) {
            return false; // the administrator may not look; the fault of the login is told anyway
        }
    }

    private static String howToCreate(Login pool) {
        return "There is no such login. Create it: CREATE USER '" + pool.user().replace("'", "''")
                + "'@'%' IDENTIFIED BY '<password>';";
    }

    private Connection connect(Login login) throws SQLException {
        String limits = "?connectTimeout=" + CONNECT_MILLIS_MAX + "&socketTimeout=" + ANSWER_MILLIS_MAX + "&";
        return DriverManager.getConnection(server.url() + limits + options, login.user(), login.password());
    }

    private static String one(Connection connection, String query) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(query);
                ResultSet rows = statement.executeQuery()) {
            rows.next();
            return rows.getString(1);
        }
    }

    private String refused(SQLException e, String who, String settings, Login login) {
        if (e.getErrorCode() == WRONG_PASSWORD) {
            return "The database at " + server.url() + " refuses the " + who + " " + login.user()
                    + ": wrong user or password (" + settings + ").";
        }
        String start = "The database at " + server.url() + " cannot be used by the " + who + " " + login.user() + ": "
                + DatabaseConnectionResult.reason(e).replaceFirst("\\.$", "");
        return isAboutTls(e)
                ? start + ". It must offer TLS and prove who it is: name the authority of its certificate in "
                        + server.setting("CA") + "."
                : start + " (" + server.setting("URL") + ").";
    }

    private static boolean isAboutTls(SQLException e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof SSLException
                    || cause instanceof GeneralSecurityException
                    || String.valueOf(cause.getMessage()).contains("SSL")) {
                return true;
            }
        }
        return false;
    }
}
