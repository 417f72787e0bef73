package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies the person who took a decision that the chain refused it. */
@ApplicationScoped
class RefusalNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("refusal-notifications", notificationCreator)
                .on(SubmissionRefusedEvent.TYPE, SubmissionRefusedEvent.class, (organisation, refused) -> {
                    String kind = refused.reason().equals(PendingCountersignatureService.DECLINED)
                            ? "ownkey.declined"
                            : "refused";
                    return NotificationRecipients.person(refused.decidedBy())
                            .get(kind, refused.subject(), "/console/home.xhtml")
                            .onlyIf(!refused.decidedBy().isEmpty());
                });
    }
}
