package com.jitrace.launcher.backup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Writes databases as SQL, one statement a line, in files {@code database/000001.sql} … that each can be run alone. Roles and users are not in it:
 * the application makes them at its start.
 */
final class DatabaseDump {
    static final String FOLDER = "database/";

    /** Statements and files end after this many characters, or with the row that passes it. */
    private static final int STATEMENT_CHARACTERS = 500_000;

    private static final int FILE_CHARACTERS = 4_000_000;
    private static final String SESSION =
            "SET NAMES utf8mb4, time_zone = '+00:00', foreign_key_checks = 0, unique_checks = 0,"
                    + " sql_mode = 'NO_AUTO_VALUE_ON_ZERO';\n";

    private final Connection connection;
    private final BackupFile backup;
    private StringBuilder text = new StringBuilder();
    private int files;

    /** @param connection whose transaction sees one moment */
    DatabaseDump(Connection connection, BackupFile backup) {
        this.connection = connection;
        this.backup = backup;
    }

    void write(List<String> databases) throws IOException, SQLException {
        Savepoint beforeTables = connection.setSavepoint();
        for (String database : databases) {
            begin();
            text.append("CREATE DATABASE `")
                    .append(database)
                    .append("` CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_ci;\n");
            for (String table : tables(database)) {
                write("`" + database + "`.`" + table + "`", "`" + database + "`");
            }
            end();
            // the snapshot stays, but the locks on the tables go; the server searches all that it holds for each
            // further table
            connection.rollback(beforeTables);
        }
    }

    private void begin() {
        text.append(SESSION);
    }

    private void end() throws IOException {
        files++;
        backup.put(FOLDER + "%06d.sql".formatted(files), text.toString().getBytes(StandardCharsets.UTF_8));
        text = new StringBuilder();
    }

    private List<String> tables(String database) throws SQLException {
        List<String> tables = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SHOW FULL TABLES FROM `" + database + "`")) {
            while (rows.next()) {
                if (!rows.getString(2).equals("BASE TABLE")) {
                    throw new SQLException(database + "." + rows.getString(1) + " is no table");
                }
                tables.add(rows.getString(1));
            }
        }
        return tables;
    }

    private void write(String table, String database) throws IOException, SQLException {
        try (Statement statement = connection.createStatement()) {
            try (ResultSet row = statement.executeQuery("SHOW CREATE TABLE " + table)) {
                row.next();
                text.append("USE ").append(database).append(";\n");
                text.append(row.getString(2).replace('\n', ' ')).append(";\n");
            }
        }
        try (Statement statement =
                connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY)) {
            // row by row: a table with media does not fit in memory
            statement.setFetchSize(Integer.MIN_VALUE);
            try (ResultSet rows = statement.executeQuery("SELECT * FROM " + table)) {
                write(table, rows);
            }
        }
    }

    private void write(String table, ResultSet rows) throws IOException, SQLException {
        ResultSetMetaData columns = rows.getMetaData();
        int statementFrom = -1;
        while (rows.next()) {
            if (statementFrom < 0) {
                statementFrom = text.length();
                text.append("INSERT INTO ").append(table).append(" VALUES (");
            } else {
                text.append(",(");
            }
            for (int column = 1; column <= columns.getColumnCount(); column++) {
                text.append(column > 1 ? "," : "").append(value(rows, column, columns.getColumnType(column)));
            }
            text.append(')');
            if (text.length() - statementFrom > STATEMENT_CHARACTERS) {
                text.append(";\n");
                statementFrom = -1;
                if (text.length() > FILE_CHARACTERS) {
                    end();
                    begin();
                }
            }
        }
        if (statementFrom >= 0) {
            text.append(";\n");
        }
    }

    private static String value(ResultSet rows, int column, int type) throws SQLException {
        if (type == Types.BINARY || type == Types.VARBINARY || type == Types.LONGVARBINARY || type == Types.BLOB) {
            byte[] bytes = rows.getBytes(column);
            return bytes == null ? "NULL" : "x'" + HexFormat.of().formatHex(bytes) + "'";
        }
        String value = rows.getString(column);
        return value == null ? "NULL" : quoted(value);
    }

    /** No line breaks are left, so that each line is one statement. */
    static String quoted(String value) {
        return "'"
                + value.replace("\\", "\\\\")
                        .replace("'", "\\'")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                        .replace("\0", "\\0")
                + "'";
    }
}
