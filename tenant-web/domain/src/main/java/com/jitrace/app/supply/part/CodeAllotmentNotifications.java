package com.jitrace.app.supply.part;

import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;

/** Notifies a supplier of codes that it may draw or download, and the manufacturer of those that it drew. */
@ApplicationScoped
class CodeAllotmentNotifications {

    private final PartMakerQueries partMakerQueries;

    @Inject
    CodeAllotmentNotifications(PartMakerQueries partMakerQueries) {
        this.partMakerQueries = partMakerQueries;
    }

    @Produces
    DomainEventListener notifier(
            NotificationCreator notificationCreator, ProductCatalogue productCatalogue, Databases databases) {
        return new Notifier("part-code-notifications", notificationCreator)
                .on(
                        "entry.issue",
                        EntryCertifiedEvent.class,
                        (manufacturer, issue) -> databases
                                .readOnly(manufacturer, () -> partMakerQueries.drawerOf(new BatchRef(issue.subject())))
                                .map(supplier -> new NotificationRecipients.AtSupplier(supplier)
                                        .get("part.ready", issue.subject(), "/console/supplies.xhtml")))
                .on(
                        CodesDrawnEvent.TYPE,
                        CodesDrawnEvent.class,
                        drawn -> NotificationRecipients.person(drawn.grantedBy())
                                .get("part.drawn", drawn.supplierName() + " " + drawn.batch(), "/console/parts.xhtml"))
                .on(
                        CodesGrantedEvent.TYPE,
                        CodesGrantedEvent.class,
                        (manufacturer, granted) -> productCatalogue
                                .find(manufacturer, new ProductId(granted.product()))
                                .map(product -> new NotificationRecipients.AtSupplier(new PartyId(granted.supplier()))
                                        .get("part.granted", product.name(), "/console/supplies.xhtml")));
    }
}
