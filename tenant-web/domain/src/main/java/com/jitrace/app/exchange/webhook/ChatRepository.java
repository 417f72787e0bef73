package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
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

    @Inject
    ChatRepository(Session session, Keyring keyring, Databases databases) {
        this.session = session;
        this.keyring = keyring;
        this.databases = databases;
    }

    /** Also those that are switched off. */
    List<Webhook> all() {
        return Sql.of("SELECT * FROM webhook WHERE chat_format <> '' ORDER BY id")
                .list(session, Webhook::read);
    }

    void store(String webhook, ChatSettings settings, ChatAccess access) {
        byte[] plain = (access.address() + "\n" + access.signingSecret()).getBytes(StandardCharsets.UTF_8);
        new WebhookRepository(session)
                .set(
                        webhook,
                        "chat_format = ?, chat_language = ?, chat_wrapped_access = ?",
                        settings.format().name(),
                        settings.language().tag(),
                        keyring.wrapSecret(session, databases.workingFor(), KIND, webhook, plain));
    }

    /** Empty for another kind of webhook, or one that was deleted. */
    Optional<ChatAccess> access(Webhook webhook) {
        return webhook.chat()
                .flatMap(settings -> Sql.of("SELECT chat_wrapped_access FROM webhook WHERE id = ?", webhook.id())
                        .list(session, row -> row.getBytes(1))
                        .stream()
                        .findFirst()
                        .map(wrapped ->
                                keyring.unwrapSecret(session, databases.workingFor(), KIND, webhook.id(), wrapped))
                        .map(plain -> new String(plain, StandardCharsets.UTF_8).split("\n", 2))
                        .map(parts -> new ChatAccess(settings.format(), parts[0], parts[1])));
    }

    /** Does nothing for a chat that was deleted meanwhile. */
    void queue(String webhook, NewMessage message, long now) {
        if (new WebhookRepository(session).lock(webhook).isPresent()) {
            new WebhookMessageRepository(session, webhook).add(List.of(message), now);
        }
    }
}
