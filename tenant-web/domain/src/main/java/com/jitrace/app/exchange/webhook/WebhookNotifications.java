package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies an organisation's administrators of a webhook that fails or was switched off. */
@ApplicationScoped
class WebhookNotifications {
    @Produces
    Subscriber notifier(Notifying notifying) {
        return new Notifier("webhook-notifications", notifying)
                .on(WebhookFailed.TYPE, WebhookFailed.class, WebhookNotifications::message);
    }

    private static Notifier.Message message(WebhookFailed failed) {
        String kind = switch (failed.kind()) {
            case FAILING -> "webhook.failing";
            case GIVEN_UP -> "webhook.given-up";
            case SWITCHED_OFF -> "webhook.switched-off";
        };
        return new Addressees.Administrators()
                .get(kind, failed.label(), "/console/connections.xhtml?id=" + failed.webhook());
    }
}
