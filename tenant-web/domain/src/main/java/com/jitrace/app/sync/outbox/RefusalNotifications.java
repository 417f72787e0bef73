package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies the person who took a decision that the chain refused it. */
@ApplicationScoped
class RefusalNotifications {
    @Produces
    Subscriber notifier(Notifying notifying) {
        return new Notifier("refusal-notifications", notifying)
                .on(SubmissionRefused.TYPE, SubmissionRefused.class, (organisation, refused) -> {
                    String kind = refused.reason().equals(HeldDecisions.DECLINED) ? "ownkey.declined" : "refused";
                    return Addressees.person(refused.decidedBy())
                            .get(kind, refused.subject(), "/console/home.xhtml")
                            .onlyIf(!refused.decidedBy().isEmpty());
                });
    }
}
