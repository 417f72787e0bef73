package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;

/** Encrypts and opens the addresses and secrets of group chats, in the caller's transaction. */
@ApplicationScoped
class ChatCredentialStore {
    private static final String KIND = "chat access";

    private final Databases databases;
    private final Keyring keyring;

    @Inject
    ChatCredentialStore(Databases databases, Keyring keyring) {
        this.databases = databases;
        this.keyring = keyring;
    }

    void store(WebhookEntity webhook, ChatSettings settings, ChatCredentials access) {
        byte[] plain = (access.address() + "\n" + access.signingSecret()).getBytes(StandardCharsets.UTF_8);
        webhook.connectChat(settings, keyring.wrapSecret(databases.workingFor(), KIND, webhook.getId(), plain));
    }

    ChatCredentials open(WebhookEntity chat) {
        byte[] plain = keyring.unwrapSecret(
                databases.workingFor(),
                KIND,
                chat.getId(),
                chat.getChatWrappedAccess().orElseThrow());
        String[] parts = new String(plain, StandardCharsets.UTF_8).split("\n", 2);
        return new ChatCredentials(chat.getChat().orElseThrow().format(), parts[0], parts[1]);
    }
}
