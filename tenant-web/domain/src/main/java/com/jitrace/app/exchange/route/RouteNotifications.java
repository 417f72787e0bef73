package com.jitrace.app.exchange.route;

import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies the administrators of a route's faults, once an hour at most, so that a batch of bad documents does not flood them. */
@ApplicationScoped
class RouteNotifications {
    @Produces
    Subscriber notifier(Notifying notifying) {
        return new Notifier("route-notifications", notifying)
                .on(ExchangeFailed.TYPE, ExchangeFailed.class, RouteNotifications::message);
    }

    private static Notifier.Message message(ExchangeFailed failed) {
        return new Addressees.Administrators()
                .get(ExchangeFailed.TYPE, failed.name(), "/console/routes.xhtml?id=" + failed.route())
                .onceAnHour(failed.route() + "/");
    }
}
