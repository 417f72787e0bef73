package com.jitrace.app.restore;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.text.Minute;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies everyone who can sign in after a restore. */
@ApplicationScoped
class RestoreNotifications {
    @Produces
    Subscriber notifier(Notifying notifying) {
        return new Notifier("restore-notifications", notifying)
                .on(InstallationRestored.TYPE, InstallationRestored.class, RestoreNotifications::message);
    }

    private static Notifier.Message message(InstallationRestored restored) {
        return Addressees.roles(Role.values())
                .get("security.restored", Minute.of(restored.backupAt()), "/console/restore.xhtml");
    }
}
