package com.jitrace.launcher.database;

import com.jitrace.launcher.settings.LauncherSettings.Login;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** The result of an attempt to connect and run statements. Failures with a known cause are values of their own. */
sealed interface DatabaseConnectionResult {
    int WRONG_PASSWORD = 1045;
    int NO_RIGHT_TO_DATABASE = 1044;
    int CONNECT_MILLIS_MAX = 5_000;
    int ANSWER_MILLIS_MAX = 60_000;

    /** The driver's message and the innermost cause; only the cause tells, for example, a closed port from a wrong certificate. */
    static String reason(SQLException e) {
        Throwable root = e;
        while (root.getCause() != null) {
            root = root.getCause();
        }
        String said = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
        String cause = String.valueOf(root.getMessage()).lines().findFirst().orElse("");
        return said.contains(cause) ? said : said + ": " + cause;
    }

    record Done(List<String> answers) implements DatabaseConnectionResult {}

    record WrongPassword() implements DatabaseConnectionResult {}

    record NoRight() implements DatabaseConnectionResult {}

    record Unreachable(String detail) implements DatabaseConnectionResult {}

    /** Runs the statements in order. The answers contain the first column of every row. */
    static DatabaseConnectionResult of(String url, Login login, String... statements) {
        String parameters = (url.contains("?") ? "&" : "?") + "connectTimeout=" + CONNECT_MILLIS_MAX + "&socketTimeout="
                + ANSWER_MILLIS_MAX;
        try (Connection connection = DriverManager.getConnection(url + parameters, login.user(), login.password());
                Statement statement = connection.createStatement()) {
            List<String> answers = new ArrayList<>();
            for (String sql : statements) {
                if (statement.execute(sql)) {
                    try (ResultSet rows = statement.getResultSet()) {
                        while (rows.next()) {
                            answers.add(rows.getString(1));
                        }
                    }
                }
            }
            return new Done(answers);
        } catch (SQLException e) {
            return switch (e.getErrorCode()) {
                case WRONG_PASSWORD -> new WrongPassword();
                case NO_RIGHT_TO_DATABASE -> new NoRight();
                default -> new Unreachable(reason(e));
            };
        }
    }
}
