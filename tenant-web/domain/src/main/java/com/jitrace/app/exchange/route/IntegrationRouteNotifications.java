package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies the administrators of a route's faults, once an hour at most, so that a batch of bad documents does not flood them. */
@ApplicationScoped
class IntegrationRouteNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("route-notifications", notificationCreator)
                .on(ExchangeFailedEvent.TYPE, ExchangeFailedEvent.class, IntegrationRouteNotifications::message);
    }

    private static Notifier.Message message(ExchangeFailedEvent failed) {
        return new NotificationRecipients.Administrators()
                .get(ExchangeFailedEvent.TYPE, failed.name(), "/console/routes.xhtml?id=" + failed.route())
                .onceAnHour(failed.route() + "/");
    }
}
