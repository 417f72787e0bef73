package com.jitrace.app.channel.casework;

import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies the colleague who was given a case. */
@ApplicationScoped
class CaseNotifications {
    @Produces
    Subscriber notifier(Notifying notifying) {
        return new Notifier("case-notifications", notifying)
                .on(CaseAssigned.TYPE, CaseAssigned.class, CaseNotifications::message);
    }

    private static Notifier.Message message(CaseAssigned assigned) {
        return Addressees.person(assigned.account())
                .get("case.assigned", String.valueOf(assigned.alert()), "/console/case.xhtml?id=" + assigned.alert());
    }
}
