package com.jitrace.app.consumer.dispute;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies a brand's administrators of a dispute that waits for them. */
@ApplicationScoped
class DisputeNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("dispute-notifications", notificationCreator)
                .on(DisputeOpenedEvent.TYPE, DisputeOpenedEvent.class, DisputeNotifications::message);
    }

    private static Notifier.Message message(DisputeOpenedEvent opened) {
        return NotificationRecipients.roles(Role.BRAND_ADMIN)
                .get("dispute-opened", opened.batch() + "/" + opened.item(), "/console/disputes.xhtml");
    }
}
