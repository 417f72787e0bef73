package com.jitrace.app.organisation.tenancy;

/**
 * The database login that creates databases, roles and tables. Only {@link DatabaseProvisioner} uses it, never the connection pool.
 *
 * @param url JDBC URL of the server without a database, ending in "/"
 * @param options further URL parameters, for example for TLS, without a leading "?"; or ""
 * @param user the administrator's name
 * @param password the administrator's password; never printed
 * @param poolUser name of the pool's user, who is granted the roles
 */
public record DatabaseAdminLogin(String url, String options, String user, String password, String poolUser) {
    private static final int CONNECT_MILLIS_MAX = 5_000;

    /** Six hours, because a migration may change a large table in one statement; without a limit a silent connection never ends. */
    private static final int ANSWER_MILLIS_MAX = 6 * 3600 * 1000;

    public DatabaseAdminLogin {
        if (!url.startsWith("jdbc:mysql://") || !url.contains("/")) {
            throw new IllegalArgumentException(
                    "a database server's URL must look like jdbc:mysql://host:3306/, not: " + url);
        }
    }

    /** The URL of one database; "" gives that of the server. */
    String url(String database) {
        return url + database + "?connectTimeout=" + CONNECT_MILLIS_MAX + "&socketTimeout=" + ANSWER_MILLIS_MAX
                + (options.isEmpty() ? "" : "&" + options);
    }

    @Override
    public String toString() {
        return "DatabaseAdminLogin[" + url + ", " + user + ", ***]";
    }
}
