package com.jitrace.launcher.placement;

import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.SqlDump;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Copies the current database of one connection into that of another, and compares the two. Nothing else may change them meanwhile. */
final class DatabaseCopier {
    private static final Duration PROGRESS_EACH = Duration.ofSeconds(5);

    private final Connection source;
    private final Connection target;
    private final Consumer<String> say;
    private long reportedAt = System.nanoTime();
    private long characters;

    DatabaseCopier(Connection source, Connection target, Consumer<String> say) {
        this.source = source;
        this.target = target;
        this.say = say;
    }

    void copy(List<String> tables) throws IOException, SQLException {
        say.accept("Copying " + tables.size() + " tables");
        JdbcStatements.execute(target, SqlDump.SESSION);
        for (String table : tables) {
            SqlDump.write(source, table, statement -> {
                JdbcStatements.execute(target, statement);
                characters += statement.length();
                report(position(table, tables) + ", " + characters / 1_000_000 + " MB sent");
            });
        }
        JdbcStatements.execute(target, "SET foreign_key_checks = 1, unique_checks = 1");
    }

    /** Throws if a row differs. */
    void compare(List<String> tables) throws SQLException {
        say.accept("Comparing the copy with the source");
        long rows = 0;
        for (String table : tables) {
            report(position(table, tables));
            TableDigest original = TableDigest.of(source, table);
            if (!original.equals(TableDigest.of(target, table))) {
                throw new SQLException("the copy of the table " + table + " differs from the source");
            }
            rows += original.rows();
        }
        say.accept("All " + rows + " rows are equal");
    }

    private static String position(String table, List<String> tables) {
        return "  table " + (tables.indexOf(table) + 1) + " of " + tables.size();
    }

    private void report(String progress) {
        if (System.nanoTime() - reportedAt >= PROGRESS_EACH.toNanos()) {
            reportedAt = System.nanoTime();
            say.accept(progress);
        }
    }
}
