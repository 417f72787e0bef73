package com.jitrace.launcher.backup;

import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.SqlDump;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The tables of an organisation whose rows the {@link AccessFile} carries past a restore, because the chain does not have them. A table is a line
 * {@code TABLE} with its name and columns, and a line with its name and SQL literals for each row.
 */
enum CarriedTable {
    PART_HOLD("* FROM part_hold WHERE lifted_at = 0 OR lifted_at >= :since"),
    GOODS_MARK("* FROM goods_mark"),
    /** It has only the items that have a mark now, so the file's rows replace the backup's. */
    GOODS_MARK_ITEM("* FROM goods_mark_item"),
    ITEM_CHECK_SUM("ref, item_index, checks, mark, marked_at FROM item_check_sum WHERE mark = 'COPIED'"),
    /** The texts of recalls. */
    DOCUMENT("* FROM document WHERE hash IN (SELECT doc FROM rm_recall WHERE lifted_at = 0)"),
    SSCC_SERIAL("* FROM sscc_serial"),
    PRODUCTION_LOT("* FROM production_lot WHERE created_at >= :since AND id IN (SELECT id FROM rm_lot)"),
    /** The salted numbers of those lots. */
    OPENING(
            "o.* FROM production_lot p JOIN rm_lot l ON l.id = p.id JOIN opening o ON o.commitment = l.commitment WHERE p.created_at >= :since");

    private static final String HEADER = "TABLE";

    private final String selection;

    CarriedTable(String selection) {
        this.selection = selection;
    }

    /** A lot that the chain lacks could never be released, so lots come back only with their blocks. */
    boolean needsBlocks() {
        return this == PRODUCTION_LOT || this == OPENING;
    }

    private String table() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** @param since what ended or was stored before is in each scheduled backup */
    List<AccessFileLine> read(Connection database, Instant since) throws SQLException {
        String query = "SELECT " + selection.replace(":since", Long.toString(since.toEpochMilli()));
        try (Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            ResultSetMetaData columns = rows.getMetaData();
            List<String> header = new ArrayList<>(List.of(name()));
            for (int column = 1; column <= columns.getColumnCount(); column++) {
                header.add(columns.getColumnLabel(column));
            }
            List<AccessFileLine> lines = new ArrayList<>();
            while (rows.next()) {
                List<String> literals = new ArrayList<>();
                for (int column = 1; column <= columns.getColumnCount(); column++) {
                    literals.add(SqlDump.value(rows, column, columns.getColumnType(column)));
                }
                lines.add(new AccessFileLine(name(), literals));
            }
            // a mark that has lost its items is still a row of goods_mark, and then the empty table says something
            if (!lines.isEmpty()
                    || (this == GOODS_MARK_ITEM
                            && !JdbcStatements.texts(database, "SELECT 1 FROM goods_mark LIMIT 1")
                                    .isEmpty())) {
                lines.addFirst(new AccessFileLine(HEADER, header));
            }
            return lines;
        }
    }

    /** Stores the rows, with those of their columns that the backup's version has. Returns false if it lacks the table. */
    boolean apply(Connection database, List<AccessFileLine> lines) throws SQLException {
        Optional<List<String>> columns = AccessFileLine.ofKind(HEADER, lines).stream()
                .filter(header -> header.value(0).equals(name()))
                .map(header -> header.values().subList(1, header.values().size()))
                .findFirst();
        if (columns.isEmpty()) {
            return true;
        }
        List<String> present =
                JdbcStatements.listIfExists(database, "SHOW COLUMNS FROM " + table(), row -> row.getString(1));
        List<String> shared = columns.get().stream().filter(present::contains).toList();
        if (shared.isEmpty()) {
            return false;
        } else if (this == GOODS_MARK_ITEM) {
            JdbcStatements.execute(database, "DELETE FROM " + table());
        }
        String update = shared.stream()
                .map(name -> "`" + name + "` = VALUES(`" + name + "`)")
                .collect(Collectors.joining(", "));
        for (AccessFileLine row : AccessFileLine.ofKind(name(), lines)) {
            String values = shared.stream()
                    .map(name -> row.value(columns.get().indexOf(name)))
                    .collect(Collectors.joining(", "));
            JdbcStatements.execute(
                    database,
                    "INSERT INTO " + table() + " (`" + String.join("`, `", shared) + "`) VALUES (" + values
                            + ") ON DUPLICATE KEY UPDATE " + update);
        }
        return true;
    }
}
