package com.jitrace.app.supply.purchasing;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.supply.registration.SupplierSheetReceivedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Notifies a supplier of orders, and the person who ordered of the promised day. */
@ApplicationScoped
class PartOrderNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator) {
        return new Notifier("part-order-notifications", notificationCreator)
                .on(
                        PartOrderPlacedEvent.TYPE,
                        PartOrderPlacedEvent.class,
                        order -> new NotificationRecipients.AtSupplier(new PartyId(order.supplier()))
                                .get("part.ordered", order.number(), "/console/deliveries.xhtml"))
                .on(
                        SupplierSheetReceivedEvent.TYPE,
                        SupplierSheetReceivedEvent.class,
                        sheet -> NotificationRecipients.roles(Role.BRAND_ADMIN, Role.BRAND_USER)
                                .get(
                                        "part.sheet-received",
                                        sheet.supplierName() + " · " + sheet.order(),
                                        "/console/suppliers.xhtml"))
                .on(
                        PartOrderCancelledEvent.TYPE,
                        PartOrderCancelledEvent.class,
                        order -> new NotificationRecipients.AtSupplier(new PartyId(order.supplier()))
                                .get("part.order-cancelled", order.number(), "/console/deliveries.xhtml"))
                .on(
                        PartOrderPromisedEvent.TYPE,
                        PartOrderPromisedEvent.class,
                        promise -> NotificationRecipients.person(promise.orderedBy())
                                .get(
                                        promise.late() ? "part.promised-late" : "part.promised",
                                        String.join(" · ", promise.supplierName(), promise.number(), promise.day()),
                                        "/console/suppliers.xhtml"));
    }
}
