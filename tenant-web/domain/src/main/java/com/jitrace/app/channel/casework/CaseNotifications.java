package com.jitrace.app.channel.casework;

import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies the colleague who was given a case. */
@ApplicationScoped
class CaseNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("case-notifications", notificationCreator)
                .on(CaseAssignedEvent.TYPE, CaseAssignedEvent.class, CaseNotifications::message);
    }

    private static Notifier.Message message(CaseAssignedEvent assigned) {
        return NotificationRecipients.person(assigned.account())
                .get("case.assigned", String.valueOf(assigned.alert()), "/console/case.xhtml?id=" + assigned.alert());
    }
}
