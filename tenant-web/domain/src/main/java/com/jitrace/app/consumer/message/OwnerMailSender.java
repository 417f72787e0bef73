package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.ownership.OwnableItem;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.mail.MailContent;
import com.jitrace.app.organisation.mail.MailLane;
import com.jitrace.app.organisation.mail.MailQueue;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.mail.MailSettings;
import com.jitrace.app.organisation.mail.QueuedMail;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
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
        String id = SecretTokens.sha256(contact.token() + item.now() / CONFIRMATION_EACH.toMillis());
        databases.inControlTransaction(() -> {
            queue.addOnceForOwner(id, item.issued().brand(), MailLane.NOTIFICATION, letter);
            return true;
        });
    }

    Map<MailLane, Long> room(OrganisationId brand) {
        return databases.readOnlyControl(() -> queue.room(brand));
    }

    void send(OrganisationId brand, List<OwnerMessageText> messages) {
        databases.inControlTransaction(() -> {
            messages.forEach(message -> queue.addOnceForOwner(
                    message.due().id(), brand, message.due().topic().kind().lane(), message.asLetter(settings.site())));
            return true;
        });
    }

    /** The state that the messages of these letters have now. A letter that the queue has lost, as in a restore, is written again. */
    Map<OwnerMessageRepository.State, List<String>> outcomes(List<String> letterIds) {
        Map<String, QueuedMail.State> states = databases.readOnlyControl(() -> queue.states(letterIds));
        return letterIds.stream().collect(Collectors.groupingBy(id -> switch (states.get(id)) {
            case SENT -> OwnerMessageRepository.State.MAILED;
            case BOUNCED -> OwnerMessageRepository.State.FAILED;
            case WAITING, HELD, MERGED -> OwnerMessageRepository.State.QUEUED;
            case null -> OwnerMessageRepository.State.WAITING;
        }));
    }
}
