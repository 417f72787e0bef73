package com.jitrace.app.goods.despatch;

import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies the people of either side when a despatch begins to differ. */
@ApplicationScoped
class DespatchNotifications {
    @Produces
    Subscriber notifier(Notifying notifying) {
        return new Notifier("despatch-notifications", notifying)
                .on(
                        DespatchCompared.DIFFERS,
                        DespatchCompared.class,
                        (organisation, compared) -> new Addressees.WithRoles(DespatchQueries.TRADERS)
                                .get(
                                        "despatch.differs",
                                        compared.number(),
                                        "/console/despatches.xhtml?id=" + compared.despatch())
                                .onlyIf(compared.opened()));
    }
}
