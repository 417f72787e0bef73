package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.mail.MailContent;
import com.jitrace.app.organisation.mail.MailQueue;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.mail.MailSettings;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Puts letters to owners into the installation's mail queue. */
@ApplicationScoped
class OwnerMailSender {
    private static final String CONFIRMATION = "owner.confirm";

    /** An owner who gives one address for many items within this time gets one letter. */
    private static final Duration CONFIRMATION_EACH = Duration.ofMinutes(10);

    private final Databases databases;
    private final MailQueue queue;
    private final MailSettings settings;

    @Inject
    OwnerMailSender(Databases databases, MailQueue queue, MailSettings settings) {
        this.databases = databases;
        this.queue = queue;
        this.settings = settings;
    }

    boolean isOpen() {
        return queue.isOpen();
    }

    boolean mayAsk(MailRecipient to) {
        return databases.readOnlyControl(() -> queue.refusal(to, CONFIRMATION)).isEmpty();
    }

    void askToConfirm(OwnerContact contact, OwnableItem item) {
        MailContent letter = MailContent.of(
                new MailRecipient(contact.address(), contact.language()),
                CONFIRMATION,
                contact.mailPage(),
                item.verdict().brand());
        add(Map.of(SecretTokens.sha256(contact.token() + item.now() / CONFIRMATION_EACH.toMillis()), letter));
    }

    void send(List<OwnerMessageText> messages) {
        add(messages.stream()
                .collect(
                        Collectors.toMap(message -> message.due().id(), message -> message.asLetter(settings.site()))));
    }

    private void add(Map<String, MailContent> byId) {
        databases.inControlTransaction(() -> {
            byId.forEach((id, letter) -> queue.addOnce(id, MailQueue.OWNERS, letter, false));
            return true;
        });
    }
}
