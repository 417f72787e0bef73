package com.jitrace.launcher.placement;

import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.SqlDump;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Puts all tables of a database into another one on the same server, in one atomic statement. The server waits for the transactions that use
 * them, and later ones find no table. So no web node has to be told that it must stop writing.
 */
final class AtomicTableRenamer {
    /** Requests of the organisation queue behind the statement, and each holds a connection of the pool that all share. */
    private static final int WAIT_SECONDS_MAX = 3;

    private static final int TRIES_MAX = 50;

    /** MySQL manual, "Server Error Message Reference": lock wait timeout, deadlock. */
    private static final Set<Integer> IN_USE = Set.of(1205, 1213);

    private AtomicTableRenamer() {}

    /** Does nothing if {@code from} has no tables. */
    static void renameAll(Connection connection, String from, String to) throws SQLException {
        List<String> tables = JdbcStatements.tables(connection, from);
        if (tables.isEmpty()) {
            return;
        }
        JdbcStatements.execute(connection, SqlDump.createDatabase(to));
        JdbcStatements.execute(connection, "SET SESSION lock_wait_timeout = " + WAIT_SECONDS_MAX);
        String rename = tables.stream()
                .map(table -> "`%s`.`%s` TO `%s`.`%s`".formatted(from, table, to, table))
                .collect(Collectors.joining(", ", "RENAME TABLE ", ""));
        for (int tries = 1; ; tries++) {
            try {
                JdbcStatements.execute(connection, rename);
                return;
            } catch (SQLException e) {
                if (tries == TRIES_MAX || !IN_USE.contains(e.getErrorCode())) {
                    throw e;
                }
            }
        }
    }
}
