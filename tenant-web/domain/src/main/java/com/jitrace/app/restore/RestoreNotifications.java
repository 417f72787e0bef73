package com.jitrace.app.restore;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.text.MinuteFormat;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies everyone who can sign in after a restore. */
@ApplicationScoped
class RestoreNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("restore-notifications", notificationCreator)
                .on(InstallationRestoredEvent.TYPE, InstallationRestoredEvent.class, RestoreNotifications::message);
    }

    private static Notifier.Message message(InstallationRestoredEvent restored) {
        return new NotificationRecipients.WithRoles(Role.withoutSalesperson())
                .get("security.restored", MinuteFormat.of(restored.backupAt()), "/console/restore.xhtml");
    }
}
