package com.jitrace.launcher.database;

import com.jitrace.launcher.settings.DatabaseSettings;
import com.jitrace.launcher.settings.LauncherSettings.Login;
import java.util.Map;

/** A database server that has accepted both logins. */
public interface RunningDatabase extends AutoCloseable {
    /** A database without data; idle connections of the pool use it. For a request a connection switches to the database of an organisation. */
    String LOBBY = "jitrace_lobby";

    /** JDBC URL of the server, {@code jdbc:mysql://host:port/}. */
    String url();

    /** Options to append to every URL of the server, without a leading separator; they set the protection of the connection. */
    String options();

    /** JDBC URL of the lobby for the pool. It forbids several statements in one call and server-side prepared statements. */
    String poolUrl();

    /** This login may create databases, users and roles. */
    Login administrator();

    /** This login may connect to the lobby; alone it reads no data. */
    Login pool();

    /** The settings for the application's process, in which this is the server with that number. */
    default Map<String, String> environment(int number) {
        return Map.of(
                DatabaseSettings.name(number, "URL"), url(),
                DatabaseSettings.name(number, "OPTIONS"), options(),
                DatabaseSettings.name(number, "POOL_URL"), poolUrl(),
                DatabaseSettings.name(number, "USER"), pool().user(),
                DatabaseSettings.name(number, "PASSWORD"), pool().password(),
                DatabaseSettings.name(number, "ADMIN_USER"), administrator().user(),
                DatabaseSettings.name(number, "ADMIN_PASSWORD"), administrator().password());
    }

    /** Stops an embedded server and returns when it has ended; does nothing for an external one. */
    @Override
    void close();
}
