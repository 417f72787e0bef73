package com.jitrace.app.sync.chainstatus;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Makes notifications of {@link OperatorAlertEvent}. */
@ApplicationScoped
class ValidatorNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("validator-notifications", notificationCreator)
                .on(
                        OperatorAlertEvent.TYPE,
                        OperatorAlertEvent.class,
                        alert -> NotificationRecipients.roles(Role.OPERATOR)
                                .get(alert.kind(), alert.subject(), "/console/network.xhtml")
                                .criticalIf(alert.fault()));
    }
}
