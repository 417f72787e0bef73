package com.jitrace.app.consumer.service;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Tells a brand of the sales that its workshops report, because only it can take one back. */
@ApplicationScoped
class WorkshopNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("workshop-notifications", notificationCreator)
                .on(WorkshopSaleReportedEvent.TYPE, WorkshopSaleReportedEvent.class, WorkshopNotifications::message);
    }

    private static Notifier.Message message(WorkshopSaleReportedEvent sale) {
        return NotificationRecipients.roles(Role.BRAND_ADMIN)
                .get("workshop.sale", sale.item() + " · " + sale.workshop(), "/console/goods.xhtml");
    }
}
