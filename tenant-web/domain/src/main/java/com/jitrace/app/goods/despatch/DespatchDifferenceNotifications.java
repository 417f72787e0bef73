package com.jitrace.app.goods.despatch;

import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies the people of either side when a despatch begins to differ. */
@ApplicationScoped
class DespatchDifferenceNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("despatch-notifications", notificationCreator)
                .on(
                        DespatchDifferencesChangedEvent.DIFFERS,
                        DespatchDifferencesChangedEvent.class,
                        (organisation, compared) -> new NotificationRecipients.WithRoles(DespatchQueries.TRADERS)
                                .get(
                                        "despatch.differs",
                                        compared.number(),
                                        "/console/despatches.xhtml?id=" + compared.despatch())
                                .onlyIf(compared.opened()));
    }
}
