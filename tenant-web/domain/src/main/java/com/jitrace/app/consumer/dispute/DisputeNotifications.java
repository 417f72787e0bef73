package com.jitrace.app.consumer.dispute;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies a brand's administrators of a dispute that waits for them. */
@ApplicationScoped
class DisputeNotifications {
    @Produces
    Subscriber notifier(Notifying notifying) {
        return new Notifier("dispute-notifications", notifying)
                .on(DisputeOpened.TYPE, DisputeOpened.class, DisputeNotifications::message);
    }

    private static Notifier.Message message(DisputeOpened opened) {
        return Addressees.roles(Role.BRAND_ADMIN)
                .get("dispute-opened", opened.batch() + "/" + opened.item(), "/console/disputes.xhtml");
    }
}
