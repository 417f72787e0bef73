package com.jitrace.app.governance.ownkey;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.app.sync.outbox.PendingCountersignatureService;
import com.jitrace.app.sync.outbox.SubmissionAwaitsOwnKeyEvent;
import com.jitrace.chain.entry.OwnKeyChangeStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.time.Duration;

/** Tells a brand's administrators what waits for their key, and each change of it that the chain certifies, whoever made it. */
@ApplicationScoped
class OwnKeyNotifications {
    static final String CHANGED = "entry." + OwnKeyChangeStatement.TYPE;
    private static final String LOST = "entry." + OwnKeyChangeStatement.LOST_TYPE;

    /** Requests that follow each other so closely, as those of a file of partners do, share a notification. */
    private static final Duration SERIES_GAP = Duration.ofMinutes(1);

    private final OutboxRepository outboxRepository;

    @Inject
    OwnKeyNotifications(OutboxRepository outboxRepository) {
        this.outboxRepository = outboxRepository;
    }

    @Produces
    DomainEventListener notifier(
            NotificationCreator notificationCreator,
            Databases databases,
            PendingCountersignatureService pendingCountersignatureService) {
        return new Notifier("own-key-notifications", notificationCreator)
                .on(CHANGED, message("ownkey.changed"))
                .on(LOST, message("ownkey.lost"))
                .on(SubmissionAwaitsOwnKeyEvent.TYPE, SubmissionAwaitsOwnKeyEvent.class, (brand, request) -> {
                    long since = request.heldAt() - SERIES_GAP.toMillis();
                    return message("ownkey.waiting")
                            .onlyIf(!databases.readOnly(
                                    brand, () -> outboxRepository.anyHeldBefore(request.submission(), since)));
                });
    }

    private static Notifier.Message message(String kind) {
        return NotificationRecipients.roles(Role.BRAND_ADMIN).get(kind, "", "/console/ownkey.xhtml");
    }
}
