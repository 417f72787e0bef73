package com.jitrace.app.governance.tier;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.sync.projection.EntryCertified;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;

/** Tells a partner that one of its authorisations was revoked. */
@ApplicationScoped
class RevocationNotifications {
    @Produces
    Subscriber notifier(Notifying notifying, Organisations organisations) {
        return new Notifier("revocation-notifications", notifying)
                .on(
                        "entry.revoke",
                        EntryCertified.class,
                        (organisation, entry) -> organisations
                                .partyById(entry.author())
                                .filter(author -> !author.organisation().equals(organisation))
                                .flatMap(author -> organisations.find(author.tenant()))
                                .map(brand -> Addressees.roles(Role.DISTRIBUTOR, Role.SUPPLIER)
                                        .get("partner.revoked", brand.name(), "/console/brands.xhtml")));
    }
}
