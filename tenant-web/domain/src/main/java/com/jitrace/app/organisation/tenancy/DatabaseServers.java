package com.jitrace.app.organisation.tenancy;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;

/** The database servers in this web node's settings, by their numbers. The first one has the control database. */
public record DatabaseServers(Map<Integer, DatabaseAdminLogin> logins) {
    public static final int FIRST = 1;
    public static final int SERVERS_MAX = 64;
    private static final int ANSWER_SECONDS_MAX = 5;

    /** The name of a server's setting, like JITRACE_DB_URL or JITRACE_DB_2_URL. */
    public static String setting(int server, String name) {
        return "JITRACE_DB_" + (server == FIRST ? "" : server + "_") + name;
    }

    /** Whether the server's pool gives a connection that works. A frozen server can keep the caller waiting for minutes. */
    public static boolean answers(int server) {
        try (Connection connection = DatabaseServerPool.lookUp(server).getConnection()) {
            return connection.isValid(ANSWER_SECONDS_MAX);
        } catch (SQLException noConnection) {
            return false;
        }
    }

    DatabaseAdminLogin login(int server) {
        return Objects.requireNonNull(logins.get(server), () -> missing(server));
    }

    static String missing(int server) {
        return "Database server " + server + " has organisations and is missing from the settings: set "
                + setting(server, "URL") + " and its logins, then start again";
    }
}
