package com.jitrace.app.supply.part;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Notifies a supplier's people of an event at one of its manufacturers. For subscribers; call it outside transactions. */
@ApplicationScoped
public class NotifyingSuppliers {
    private final Organisations organisations;
    private final Notifying notifying;

    @Inject
    NotifyingSuppliers(Organisations organisations, Notifying notifying) {
        this.organisations = organisations;
        this.notifying = notifying;
    }

    /** Puts the manufacturer's name before the argument. A party that does not work for this manufacturer hears nothing. */
    public void notifySupplier(OrganisationId manufacturer, String party, StoredEvent event, NewNotification news) {
        String name = organisations.find(manufacturer).orElseThrow().name();
        organisations
                .partyById(party)
                .filter(supplier -> supplier.tenant().equals(manufacturer))
                .ifPresent(supplier -> notifying.roles(
                        supplier.organisation(),
                        Set.of(Role.SUPPLIER),
                        event,
                        new NewNotification(news.kind(), name + " · " + news.argument(), news.link())));
    }
}
