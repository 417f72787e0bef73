package com.jitrace.app.supply.part;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Notifies a supplier of codes that it may draw, and the manufacturer of those that it drew. */
@ApplicationScoped
class CodeNotifications implements Subscriber {
    private final Notifying notifying;
    private final NotifyingSuppliers suppliers;
    private final Catalogue catalogue;

    @Inject
    CodeNotifications(Notifying notifying, NotifyingSuppliers suppliers, Catalogue catalogue) {
        this.notifying = notifying;
        this.suppliers = suppliers;
        this.catalogue = catalogue;
    }

    @Override
    public String name() {
        return "part-code-notifications";
    }

    @Override
    public Set<String> types() {
        return Set.of(CodesDrawn.TYPE, CodesGranted.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        if (event.type().equals(CodesDrawn.TYPE)) {
            CodesDrawn drawn = event.as(CodesDrawn.class);
            notifying.accounts(
                    organisation,
                    List.of(drawn.grantedBy()),
                    event,
                    new NewNotification(
                            "part.drawn", drawn.supplierName() + " " + drawn.batch(), "/console/parts.xhtml"));
        } else {
            CodesGranted granted = event.as(CodesGranted.class);
            String product = catalogue
                    .find(organisation, granted.product())
                    .orElseThrow()
                    .name();
            suppliers.notifySupplier(
                    organisation,
                    granted.supplier(),
                    event,
                    new NewNotification("part.granted", product, "/console/supplies.xhtml"));
        }
        return Result.DONE;
    }
}
