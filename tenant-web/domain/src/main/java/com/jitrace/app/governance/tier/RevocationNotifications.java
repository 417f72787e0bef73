package com.jitrace.app.governance.tier;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.NewNotification;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.sync.projection.EntryCertified;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Tells a partner that one of its authorisations was revoked. */
@ApplicationScoped
class RevocationNotifications implements Subscriber {
    private final Organisations organisations;
    private final Notifying notifying;

    @Inject
    RevocationNotifications(Organisations organisations, Notifying notifying) {
        this.organisations = organisations;
        this.notifying = notifying;
    }

    @Override
    public String name() {
        return "revocation-notifications";
    }

    @Override
    public Set<String> types() {
        return Set.of("entry.revoke");
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        organisations
                .partyById(event.as(EntryCertified.class).author())
                .filter(author -> !author.organisation().equals(organisation))
                .flatMap(author -> organisations.find(author.tenant()))
                .ifPresent(brand -> notifying.roles(
                        organisation,
                        Set.of(Role.DISTRIBUTOR, Role.SUPPLIER),
                        event,
                        new NewNotification("partner.revoked", brand.name(), "/console/brands.xhtml")));
        return Result.DONE;
    }
}
