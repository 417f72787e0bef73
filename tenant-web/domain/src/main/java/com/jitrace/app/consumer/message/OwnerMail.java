package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.organisation.credential.Secrets;
import com.jitrace.app.organisation.mail.Letter;
import com.jitrace.app.organisation.mail.MailQueue;
import com.jitrace.app.organisation.mail.MailSettings;
import com.jitrace.app.organisation.mail.Recipient;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Puts letters to owners into the installation's mail queue. */
@ApplicationScoped
class OwnerMail {
    private static final String CONFIRMATION = "owner.confirm";

    /** An owner who gives one address for many items within this time gets one letter. */
    private static final Duration CONFIRMATION_EACH = Duration.ofMinutes(10);

    private final Databases databases;
    private final MailQueue queue;
    private final MailSettings settings;

    @Inject
    OwnerMail(Databases databases, MailQueue queue, MailSettings settings) {
        this.databases = databases;
        this.queue = queue;
        this.settings = settings;
    }

    boolean isOpen() {
        return queue.isOpen();
    }

    boolean mayAsk(Recipient to) {
        return databases.readOnlyControl(() -> queue.refusal(to, CONFIRMATION)).isEmpty();
    }

    void askToConfirm(Contact contact, OwnableItem item) {
        Letter letter = Letter.of(
                new Recipient(contact.address(), contact.language()),
                CONFIRMATION,
                contact.mailPage(),
                item.verdict().brand());
        add(Map.of(Secrets.sha256(contact.token() + item.now() / CONFIRMATION_EACH.toMillis()), letter));
    }

    void send(List<WordedMessage> messages) {
        add(messages.stream()
                .collect(
                        Collectors.toMap(message -> message.due().id(), message -> message.asLetter(settings.site()))));
    }

    private void add(Map<String, Letter> byId) {
        databases.inControlTransaction(() -> {
            byId.forEach((id, letter) -> queue.addOnce(id, MailQueue.OWNERS, letter, false));
            return true;
        });
    }
}
