package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies an organisation's administrators of a webhook that fails or was switched off. */
@ApplicationScoped
class WebhookNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("webhook-notifications", notificationCreator)
                .on(WebhookFailedEvent.TYPE, WebhookFailedEvent.class, WebhookNotifications::message);
    }

    private static Notifier.Message message(WebhookFailedEvent failed) {
        String kind = switch (failed.kind()) {
            case FAILING -> "webhook.failing";
            case GIVEN_UP -> "webhook.given-up";
            case SWITCHED_OFF -> "webhook.switched-off";
        };
        return new NotificationRecipients.Administrators()
                .get(kind, failed.label(), "/console/connections.xhtml?id=" + failed.webhook());
    }
}
