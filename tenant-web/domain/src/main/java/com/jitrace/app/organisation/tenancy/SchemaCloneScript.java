package com.jitrace.app.organisation.tenancy;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The statements that make a copy of a newly migrated database, one a line. Running them takes a fraction of the time of all migrations. */
final class SchemaCloneScript {
    private SchemaCloneScript() {}

    /** @param connection to a database that nobody has used yet */
    static String of(Connection connection) throws SQLException {
        List<String> lines = new ArrayList<>(List.of("SET foreign_key_checks = 0"));
        for (String table : column(connection, "SHOW TABLES", 1)) {
            String name = "`" + table + "`";
            lines.add(column(connection, "SHOW CREATE TABLE " + name, 2)
                    .getFirst()
                    .replace('\n', ' '));
            String values = column(connection, "SHOW COLUMNS FROM " + name, 1).stream()
                    .map(column -> "QUOTE(`" + column + "`)")
                    .collect(Collectors.joining(", "));
            List<String> rows =
                    column(connection, "SELECT CONVERT(CONCAT_WS(',', " + values + ") USING utf8mb4) FROM " + name, 1);
            if (!rows.isEmpty()) {
                lines.add("INSERT INTO " + name + " VALUES ("
                        + String.join("), (", rows).replace("\n", "\\n") + ")");
            }
        }
        return String.join("\n", lines);
    }

    static void run(Connection connection, String script) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            for (String line : script.split("\n", -1)) {
                statement.execute(line);
            }
        }
    }

    static List<String> column(Connection connection, String query, int column) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(column));
            }
            return values;
        }
    }
}
