package com.jitrace.acceptance.browser;

import static com.jitrace.acceptance.browser.Release.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.launcher.database.DatabaseAdminAccess;
import com.jitrace.launcher.database.EmbeddedDatabase;
import com.jitrace.launcher.database.JdbcStatements;
import com.jitrace.launcher.database.RunningDatabase;
import com.jitrace.launcher.home.DataFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The receiver of a release's webhook. The port that the data name may belong to another program here, so the webhook is moved before the start. */
final class ReleasedWebhook implements AutoCloseable {
    private static final Instant CHAT_PAUSED_UNTIL = Instant.parse("2100-01-01T00:00:00Z");

    private final TestReceiver receiver = new TestReceiver();
    private final JsonObject webhook;
    private final boolean hasChat;

    ReleasedWebhook(JsonObject owners) {
        webhook = owners.getAsJsonObject("webhook");
        hasChat = owners.has("chatWebhook");
    }

    /** Changes the address in the stopped data, and returns the recorded answers with the same change. */
    JsonObject moveHere(Path home, JsonObject contents) throws IOException, SQLException {
        Consumer<String> log = System.out::println;
        try (DataFolder folder = DataFolder.open(home, log);
                RunningDatabase database = EmbeddedDatabase.start(folder);
                Connection connection = DatabaseAdminAccess.to(database).connect();
                Statement statement = connection.createStatement()) {
            for (String schema : JdbcStatements.texts(
                    connection, "SELECT table_schema FROM information_schema.tables WHERE table_name = 'webhook'")) {
                statement.executeUpdate("UPDATE %s.webhook SET url = '%s' WHERE id = '%s'"
                        .formatted(schema, receiver.url(), text(webhook, "id")));
                if (hasChat) {
                    // a chat's address is encrypted and cannot be moved, so the chat is paused for good
                    statement.executeUpdate("UPDATE %s.webhook SET paused_until = %d WHERE chat_format <> ''"
                            .formatted(schema, CHAT_PAUSED_UNTIL.toEpochMilli()));
                }
            }
        }
        return Phone.json(contents.toString().replace(text(webhook, "url"), receiver.url()));
    }

    void signsWithItsSecret(Map<String, Caller> byRole) throws GeneralSecurityException {
        assertThat(receiver.take()).as("messages that the upgrade sent again").isEmpty();
        String answer = Objects.requireNonNull(byRole.get(text(webhook, "role")))
                .call("POST", "/api/v1/webhooks/" + text(webhook, "id") + "/tests", "application/json", "{}")
                .body();
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(
                Base64.getDecoder().decode(text(webhook, "secret").replace("whsec_", "")), "HmacSHA256"));
        assertThat(receiver.take()).as(answer).singleElement().satisfies(call -> {
            String signed = String.join(".", call.header("webhook-id"), call.header("webhook-timestamp"), call.body());
            assertThat(call.header("webhook-signature"))
                    .isEqualTo("v1,"
                            + Base64.getEncoder().encodeToString(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8))));
        });
    }

    @Override
    public void close() {
        receiver.close();
    }
}
