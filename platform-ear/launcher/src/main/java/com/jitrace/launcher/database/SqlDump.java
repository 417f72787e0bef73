package com.jitrace.launcher.database;

import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.HexFormat;

/** Writes a table as the statements that make it again in the current database. No statement has a line break. */
public final class SqlDump {
    /** Must be run before the statements. */
    public static final String SESSION =
            "SET NAMES utf8mb4, time_zone = '+00:00', foreign_key_checks = 0, unique_checks = 0,"
                    + " sql_mode = 'NO_AUTO_VALUE_ON_ZERO'";

    /** A statement ends with the row that passes this length. */
    private static final int STATEMENT_CHARACTERS = 500_000;

    /** Takes the statements in their order. */
    @FunctionalInterface
    public interface Sink {
        void accept(String statement) throws IOException, SQLException;
    }

    private SqlDump() {}

    public static String createDatabase(String database) {
        return "CREATE DATABASE IF NOT EXISTS `" + database + "` CHARACTER SET utf8mb4 COLLATE utf8mb4_unicode_ci";
    }

    /** @param table in the connection's current database */
    public static void write(Connection connection, String table, Sink sink) throws IOException, SQLException {
        String name = "`" + table + "`";
        sink.accept(JdbcStatements.list(connection, "SHOW CREATE TABLE " + name, row -> row.getString(2))
                .get(0)
                .replace('\n', ' '));
        try (Statement statement = JdbcStatements.streaming(connection);
                ResultSet rows = statement.executeQuery("SELECT * FROM " + name)) {
            writeRows(name, rows, sink);
        }
    }

    private static void writeRows(String table, ResultSet rows, Sink sink) throws IOException, SQLException {
        ResultSetMetaData columns = rows.getMetaData();
        StringBuilder text = new StringBuilder();
        while (rows.next()) {
            text.append(text.isEmpty() ? "INSERT INTO " + table + " VALUES (" : ",(");
            for (int column = 1; column <= columns.getColumnCount(); column++) {
                text.append(column > 1 ? "," : "").append(value(rows, column, columns.getColumnType(column)));
            }
            text.append(')');
            if (text.length() > STATEMENT_CHARACTERS) {
                sink.accept(text.toString());
                text.setLength(0);
            }
        }
        if (!text.isEmpty()) {
            sink.accept(text.toString());
        }
    }

    /** A value of the present row as an SQL literal. */
    public static String value(ResultSet rows, int column, int type) throws SQLException {
        if (type == Types.BINARY || type == Types.VARBINARY || type == Types.LONGVARBINARY || type == Types.BLOB) {
            byte[] bytes = rows.getBytes(column);
            return bytes == null ? "NULL" : "x'" + HexFormat.of().formatHex(bytes) + "'";
        }
        String value = rows.getString(column);
        return value == null ? "NULL" : quoted(value);
    }

    /** No line breaks are left, so that each line is one statement. */
    public static String quoted(String value) {
        return "'"
                + value.replace("\\", "\\\\")
                        .replace("'", "\\'")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r")
                        .replace("\0", "\\0")
                + "'";
    }
}
