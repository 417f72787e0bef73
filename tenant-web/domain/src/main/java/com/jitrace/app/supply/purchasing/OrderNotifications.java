package com.jitrace.app.supply.purchasing;

import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.part.NotifyingSuppliers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Notifies a supplier of orders, and the person who ordered of the promised day. */
@ApplicationScoped
class OrderNotifications implements Subscriber {
    private final Notifying notifying;
    private final NotifyingSuppliers suppliers;

    @Inject
    OrderNotifications(Notifying notifying, NotifyingSuppliers suppliers) {
        this.notifying = notifying;
        this.suppliers = suppliers;
    }

    @Override
    public String name() {
        return "part-order-notifications";
    }

    @Override
    public Set<String> types() {
        return Set.of(PartOrderPlaced.TYPE, PartOrderCancelled.TYPE, PartOrderPromised.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        switch (event.type()) {
            case PartOrderPlaced.TYPE -> {
                PartOrderPlaced order = event.as(PartOrderPlaced.class);
                suppliers.notifySupplier(
                        organisation,
                        order.supplier(),
                        event,
                        new NewNotification("part.ordered", order.number(), "/console/deliveries.xhtml"));
            }
            case PartOrderCancelled.TYPE -> {
                PartOrderCancelled order = event.as(PartOrderCancelled.class);
                suppliers.notifySupplier(
                        organisation,
                        order.supplier(),
                        event,
                        new NewNotification("part.order-cancelled", order.number(), "/console/deliveries.xhtml"));
            }
            default -> {
                PartOrderPromised promise = event.as(PartOrderPromised.class);
                notifying.accounts(
                        organisation,
                        List.of(promise.orderedBy()),
                        event,
                        new NewNotification(
                                promise.late() ? "part.promised-late" : "part.promised",
                                String.join(" · ", promise.supplierName(), promise.number(), promise.day()),
                                "/console/suppliers.xhtml"));
            }
        }
        return Result.DONE;
    }
}
