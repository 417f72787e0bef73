package com.jitrace.launcher.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Runs single statements on a connection. */
public final class JdbcStatements {
    /** MySQL manual, "Server Error Message Reference": unknown database, unknown table. */
    private static final Set<Integer> MISSING = Set.of(1049, 1146);

    /** Reads the present row. */
    @FunctionalInterface
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private JdbcStatements() {}

    public static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(sql);
        }
    }

    public static <T> List<T> list(Connection connection, String query, RowReader<T> reader) throws SQLException {
        List<T> all = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                all.add(reader.read(rows));
            }
        }
        return all;
    }

    /** A table or database that does not exist has no rows. To look it up in {@code information_schema} first can read all databases. */
    public static <T> List<T> listIfExists(Connection connection, String query, RowReader<T> reader)
            throws SQLException {
        try {
            return list(connection, query, reader);
        } catch (SQLException e) {
            if (isMissingTable(e)) {
                return List.of();
            }
            throw e;
        }
    }

    /** Whether a statement failed because its table or database does not exist. */
    public static boolean isMissingTable(SQLException e) {
        return MISSING.contains(e.getErrorCode());
    }

    /** Runs a statement whose parameters are texts, and returns the number of rows that it found. */
    public static int update(Connection connection, String sql, List<String> parameters) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.size(); i++) {
                statement.setString(i + 1, parameters.get(i));
            }
            return statement.executeUpdate();
        }
    }

    /** The first column of each row. */
    public static List<String> texts(Connection connection, String query) throws SQLException {
        return list(connection, query, row -> row.getString(1));
    }

    /** Empty if the database does not exist. Throws for a view, which no copy could keep. */
    public static List<String> tables(Connection connection, String database) throws SQLException {
        return listIfExists(connection, "SHOW FULL TABLES FROM `" + database + "`", row -> {
            if (!row.getString(2).equals("BASE TABLE")) {
                throw new SQLException(database + "." + row.getString(1) + " is no table");
            }
            return row.getString(1);
        });
    }

    /** A statement whose results come row by row: a table with media does not fit in memory. */
    public static Statement streaming(Connection connection) throws SQLException {
        Statement statement = connection.createStatement(ResultSet.TYPE_FORWARD_ONLY, ResultSet.CONCUR_READ_ONLY);
        statement.setFetchSize(Integer.MIN_VALUE);
        return statement;
    }
}
