package com.jitrace.app.supply.consent;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.List;
import java.util.Set;

/** Tells a maker what waits for it, and a sender what the maker has decided. */
@ApplicationScoped
class SupplyConsentNotifications {
    private static final String MAKERS_PAGE = "/console/partners.xhtml";

    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator, OrganisationDirectory organisationDirectory) {
        return new Notifier("supply-consent-notifications", notificationCreator)
                .on(
                        SupplyConsentChangedEvent.TYPE,
                        SupplyConsentChangedEvent.class,
                        (maker, change) -> organisationDirectory
                                .partyById(new PartyId(change.party()))
                                .map(supplier -> message(change, senders(maker, supplier.organisation()))))
                .on(
                        CustomerRecalledSuppliedItemsEvent.TYPE,
                        CustomerRecalledSuppliedItemsEvent.class,
                        recall -> toMaker("supply.customer-recalled", recall.summary()));
    }

    private static Notifier.Message message(SupplyConsentChangedEvent change, NotificationRecipients senders) {
        return switch (change.state()) {
            case REQUESTED -> toMaker("supply.consent-requested", change.summary());
            case UNCONFIRMED -> toMaker("supply.consent-unconfirmed", change.summary());
            case ALLOWED -> senders.get("supply.consent-given", change.summary(), "/console/home.xhtml");
            case ENDED -> senders.get("supply.consent-ended", change.summary(), "/console/home.xhtml");
            case VOIDED -> senders.get("supply.voided", change.summary(), "/console/home.xhtml");
        };
    }

    private static Notifier.Message toMaker(String kind, String summary) {
        return NotificationRecipients.roles(Role.BRAND_ADMIN).get(kind, summary, MAKERS_PAGE);
    }

    private static NotificationRecipients senders(OrganisationId maker, OrganisationId sender) {
        return sender.equals(maker)
                ? NotificationRecipients.roles(Role.BRAND_USER)
                : new NotificationRecipients.InOrganisations(
                        List.of(sender), Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER));
    }
}
