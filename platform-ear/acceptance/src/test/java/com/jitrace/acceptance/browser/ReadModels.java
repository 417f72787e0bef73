package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.RunningPlatform;
import com.jitrace.launcher.process.DeadlinePoller;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The read models of a product that the test started. */
final class ReadModels {
    private ReadModels() {}

    /** The checks that run meanwhile. */
    interface Doing {
        void run() throws Exception;
    }

    /** Runs the checks while a table that verdicts read each second is missing, as after a failed restore. */
    static void outOfReach(RunningPlatform product, String page, Doing doing) throws Exception {
        List<String> databases = new ArrayList<>();
        var server = product.database();
        try (Connection connection = DriverManager.getConnection(
                        server.url(),
                        server.administrator().user(),
                        server.administrator().password());
                Statement statement = connection.createStatement()) {
            var tables = statement.executeQuery(
                    "SELECT table_schema FROM information_schema.tables WHERE table_name = 'first_check'");
            while (tables.next()) {
                databases.add(tables.getString(1));
            }
            rename(statement, databases, "first_check", "first_check_away");
            try {
                assertThat(DeadlinePoller.await(Duration.ofMinutes(1), () -> isUnavailable(page)))
                        .isTrue();
                doing.run();
            } finally {
                rename(statement, databases, "first_check_away", "first_check");
            }
        }
    }

    private static void rename(Statement statement, List<String> databases, String from, String to)
            throws SQLException {
        for (String database : databases) {
            statement.execute("RENAME TABLE " + database + "." + from + " TO " + database + "." + to);
        }
    }

    private static boolean isUnavailable(String page) {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.sendAsync(
                                    HttpRequest.newBuilder(URI.create(page)).build(),
                                    HttpResponse.BodyHandlers.discarding())
                            .join()
                            .statusCode()
                    == 503;
        }
    }
}
