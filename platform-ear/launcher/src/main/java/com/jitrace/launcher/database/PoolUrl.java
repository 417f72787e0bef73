package com.jitrace.launcher.database;

/** Builds the JDBC URL of the connection pool. */
final class PoolUrl {
    private PoolUrl() {}

    /**
     * Statements for which the driver caches where the parameters are, per connection. Few and short ones: a parameter takes about 70 bytes, and each
     * length of a list or a multi-row insert is another statement.
     */
    private static final int PARSED_MAX = 64;

    private static final int PARSED_CHARACTERS_MAX = 1024;

    /** Longer than a transaction may last (120 s); the driver's default is to wait for ever for a server that has gone silent. */
    private static final int ANSWER_MILLIS_MAX = 150_000;

    /**
     * Server-side prepared statements are off, because they would survive a change of the database role; {@code cachePrepStmts} then caches only
     * the positions of the parameters. Several statements in one call are forbidden, because an SQL injection could use them to add a statement;
     * {@code rewriteBatchedStatements} sends many rows of one table at once, and allows several statements only within such a batch. With
     * {@code useLocalSessionState} the driver does not ask the server for what it has set itself. {@code openTelemetry} is off, because the driver
     * would find that API in the application server and make a span for each statement.
     */
    static String of(String serverUrl, String options) {
        return serverUrl + RunningDatabase.LOBBY
                + "?allowMultiQueries=false&useServerPrepStmts=false&allowLoadLocalInfile=false"
                + "&cachePrepStmts=true&prepStmtCacheSize=" + PARSED_MAX + "&prepStmtCacheSqlLimit="
                + PARSED_CHARACTERS_MAX
                + "&useLocalSessionState=true&rewriteBatchedStatements=true&characterEncoding=UTF-8&connectionTimeZone=UTC&connectTimeout=5000"
                + "&openTelemetry=DISABLED&socketTimeout=" + ANSWER_MILLIS_MAX + "&" + options;
    }
}
