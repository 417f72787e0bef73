package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.notification.NotificationTopic;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The webhooks that are group chats, in the open database. Their addresses and secrets are stored encrypted. */
@Dependent
class ChatRepository {

    private static final String KIND = "chat access";

    private final Session session;
    private final Keyring keyring;
    private final Databases databases;
    private final WebhookMessageRepository.Factory webhookMessageRepositoryFactory;
    private final WebhookRepository webhookRepository;

    @Inject
    ChatRepository(
            Session session,
            Keyring keyring,
            Databases databases,
            WebhookMessageRepository.Factory webhookMessageRepositoryFactory,
            WebhookRepository webhookRepository) {
        this.session = session;
        this.keyring = keyring;
        this.databases = databases;
        this.webhookMessageRepositoryFactory = webhookMessageRepositoryFactory;
        this.webhookRepository = webhookRepository;
    }

    /** Also those that are switched off. */
    List<Webhook> all() {
        return Sql.of("SELECT * FROM webhook WHERE chat_format <> '' ORDER BY id")
                .list(session, ChatRepository::read);
    }

    void store(String webhook, ChatSettings settings, ChatAccess access) {
        byte[] plain = (access.address() + "\n" + access.signingSecret()).getBytes(StandardCharsets.UTF_8);
        webhookRepository.set(
                webhook,
                "chat_format = ?, chat_language = ?, chat_wrapped_access = ?",
                settings.format().name(),
                settings.language().tag(),
                keyring.wrapSecret(databases.workingFor(), KIND, webhook, plain));
    }

    /** Empty for another kind of webhook, or one that was deleted. */
    Optional<ChatAccess> access(Webhook webhook) {
        return webhook.chat()
                .flatMap(settings -> Sql.of("SELECT chat_wrapped_access FROM webhook WHERE id = ?", webhook.id())
                        .list(session, row -> row.getBytes("chat_wrapped_access"))
                        .stream()
                        .findFirst()
                        .map(wrapped -> keyring.unwrapSecret(databases.workingFor(), KIND, webhook.id(), wrapped))
                        .map(plain -> new String(plain, StandardCharsets.UTF_8).split("\n", 2))
                        .map(parts -> new ChatAccess(settings.format(), parts[0], parts[1])));
    }

    /** Does nothing for a chat that was deleted meanwhile. */
    void queue(String webhook, NewMessage message, long now) {
        if (webhookRepository.lock(webhook).isPresent()) {
            webhookMessageRepositoryFactory.create(webhook).add(List.of(message), now);
        }
    }

    static Webhook read(ResultSet row) throws SQLException {
        List<String> types = row.getString("types").lines().toList();
        String format = row.getString("chat_format");
        Optional<ChatSettings> chat = format.isEmpty()
                ? Optional.empty()
                : Optional.of(new ChatSettings(
                        ChatFormat.valueOf(format),
                        new Language(row.getString("chat_language")),
                        types.stream().map(NotificationTopic::valueOf).toList()));
        return new Webhook(
                row.getString("id"),
                chat.isPresent() ? Webhook.Source.NOTIFICATIONS : Webhook.Source.valueOf(row.getString("source")),
                row.getString("label"),
                row.getString("url"),
                chat.isPresent() ? List.of() : types,
                Grantor.read(row),
                Webhook.State.valueOf(row.getString("state")),
                row.getLong("event_number"),
                row.getInt("failures"),
                row.getLong("failing_since"),
                row.getLong("delivered_at"),
                row.getLong("paused_until"),
                row.getLong("lease_until"),
                chat);
    }
}
