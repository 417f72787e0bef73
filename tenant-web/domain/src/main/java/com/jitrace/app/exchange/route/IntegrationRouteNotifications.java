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
                .on(
                        IntegrationRouteFailedEvent.TYPE,
                        IntegrationRouteFailedEvent.class,
                        IntegrationRouteNotifications::message);
    }

    private static Notifier.Message message(IntegrationRouteFailedEvent failed) {
        return new NotificationRecipients.Administrators()
                .get(IntegrationRouteFailedEvent.TYPE, failed.name(), "/console/routes.xhtml?id=" + failed.route())
                .onceAnHour(failed.route() + "/");
    }
}
