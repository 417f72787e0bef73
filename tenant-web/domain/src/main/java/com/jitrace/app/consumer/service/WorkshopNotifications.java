package com.jitrace.app.consumer.service;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Tells a brand of the sales that its workshops report, because only it can take one back. */
@ApplicationScoped
class WorkshopNotifications {
    @Produces
    Subscriber notifier(Notifying notifying) {
        return new Notifier("workshop-notifications", notifying)
                .on(WorkshopSaleReported.TYPE, WorkshopSaleReported.class, WorkshopNotifications::message);
    }

    private static Notifier.Message message(WorkshopSaleReported sale) {
        return Addressees.roles(Role.BRAND_ADMIN)
                .get("workshop.sale", sale.item() + " · " + sale.workshop(), "/console/goods.xhtml");
    }
}
