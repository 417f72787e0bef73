package com.jitrace.app.supply.consent;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.List;
import java.util.Set;

/** Tells a maker what waits for it, and a sender what the maker has decided. */
@ApplicationScoped
class SupplyConsentNotifications {
    private static final String MAKERS_PAGE = "/console/partners.xhtml";

    @Produces
    Subscriber notifier(Notifying notifying, Organisations organisations) {
        return new Notifier("supply-consent-notifications", notifying)
                .on(
                        SupplyConsentChanged.TYPE,
                        SupplyConsentChanged.class,
                        (maker, change) -> organisations
                                .partyById(change.party())
                                .map(supplier -> message(change, senders(maker, supplier.organisation()))))
                .on(
                        SupplyRecalled.TYPE,
                        SupplyRecalled.class,
                        recall -> toMaker("supply.customer-recalled", recall.summary()));
    }

    private static Notifier.Message message(SupplyConsentChanged change, Addressees senders) {
        return switch (change.state()) {
            case REQUESTED -> toMaker("supply.consent-requested", change.summary());
            case UNCONFIRMED -> toMaker("supply.consent-unconfirmed", change.summary());
            case ALLOWED -> senders.get("supply.consent-given", change.summary(), "/console/home.xhtml");
            case ENDED -> senders.get("supply.consent-ended", change.summary(), "/console/home.xhtml");
            case VOIDED -> senders.get("supply.voided", change.summary(), "/console/home.xhtml");
        };
    }

    private static Notifier.Message toMaker(String kind, String summary) {
        return Addressees.roles(Role.BRAND_ADMIN).get(kind, summary, MAKERS_PAGE);
    }

    private static Addressees senders(OrganisationId maker, OrganisationId sender) {
        return sender.equals(maker)
                ? Addressees.roles(Role.BRAND_USER)
                : new Addressees.InOrganisations(
                        List.of(sender), Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER));
    }
}
