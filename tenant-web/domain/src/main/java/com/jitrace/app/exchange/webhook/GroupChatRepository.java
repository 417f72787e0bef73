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
class GroupChatRepository {

    private static final String KIND = "chat access";

    private final Session session;
    private final Keyring keyring;
    private final Databases databases;
    private final WebhookMessageRepository webhookMessageRepository;
    private final WebhookRepository webhookRepository;

    @Inject
    GroupChatRepository(
            Session session,
            Keyring keyring,
            Databases databases,
            WebhookMessageRepository webhookMessageRepository,
            WebhookRepository webhookRepository) {
        this.session = session;
        this.keyring = keyring;
        this.databases = databases;
        this.webhookMessageRepository = webhookMessageRepository;
        this.webhookRepository = webhookRepository;
    }

    /** Also those that are switched off. */
    List<Webhook> all() {
        return Sql.of("SELECT * FROM webhook WHERE chat_format <> '' ORDER BY id")
                .list(session, WebhookRepository::read);
    }

    void store(String webhook, ChatSettings settings, ChatCredentials access) {
        byte[] plain = (access.address() + "\n" + access.signingSecret()).getBytes(StandardCharsets.UTF_8);
        webhookRepository.setChat(webhook, settings, keyring.wrapSecret(databases.workingFor(), KIND, webhook, plain));
    }

    /** Empty for another kind of webhook, or one that was deleted. */
    Optional<ChatCredentials> access(Webhook webhook) {
        return webhook.chat()
                .flatMap(settings -> Sql.of("SELECT chat_wrapped_access FROM webhook WHERE id = ?", webhook.id())
                        .list(session, row -> row.getBytes("chat_wrapped_access"))
                        .stream()
                        .findFirst()
                        .map(wrapped -> keyring.unwrapSecret(databases.workingFor(), KIND, webhook.id(), wrapped))
                        .map(plain -> new String(plain, StandardCharsets.UTF_8).split("\n", 2))
                        .map(parts -> new ChatCredentials(settings.format(), parts[0], parts[1])));
    }

    /** Does nothing for a chat that was deleted meanwhile. */
    void queue(String webhook, NewWebhookMessage message, long now) {
        if (webhookRepository.lock(webhook).isPresent()) {
            webhookMessageRepository.add(webhook, List.of(message), now);
        }
    }
}
