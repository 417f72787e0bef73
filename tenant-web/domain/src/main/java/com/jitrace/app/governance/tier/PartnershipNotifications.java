package com.jitrace.app.governance.tier;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.notification.NotificationCreator;
import com.jitrace.app.organisation.notification.NotificationRecipients;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.partner.PartnershipChangedEvent;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Tells a partner that one of its authorisations was revoked, and each side of the other's offer, acceptance or leaving. */
@ApplicationScoped
class PartnershipNotifications {
    @Produces
    DomainEventListener notifier(NotificationCreator notificationCreator, OrganisationDirectory organisationDirectory) {
        return new Notifier("revocation-notifications", notificationCreator)
                .on(
                        PartnershipChangedEvent.TYPE,
                        PartnershipChangedEvent.class,
                        (brand, change) -> organisationDirectory
                                .partyById(new PartyId(change.party()))
                                .flatMap(party -> message(organisationDirectory, party, change)))
                .on(
                        "entry.revoke",
                        EntryCertifiedEvent.class,
                        (organisation, entry) -> organisationDirectory
                                .partyById(new PartyId(entry.author()))
                                .filter(author -> !author.organisation().equals(organisation)
                                        && !author.tenant().equals(organisation))
                                .flatMap(author -> organisationDirectory.find(author.tenant()))
                                .map(brand -> NotificationRecipients.roles(
                                                Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER)
                                        .get("partner.revoked", brand.name(), "/console/brands.xhtml")));
    }

    private static Optional<Notifier.Message> message(
            OrganisationDirectory organisationDirectory, Party party, PartnershipChangedEvent change) {
        if (change.byPartner()) {
            return organisationDirectory
                    .find(party.organisation())
                    .map(partner -> NotificationRecipients.roles(Role.BRAND_ADMIN)
                            .get(
                                    change.state() == PartnershipState.ENDED
                                            ? "partnership.left"
                                            : "partnership.accepted",
                                    partner.name(),
                                    "/console/partners.xhtml?partner=" + party.id()));
        }
        return new NotificationRecipients.InOrganisations(
                        List.of(party.organisation()), Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER))
                .get(
                        "partnership.offered",
                        organisationDirectory.find(party.tenant()).orElseThrow().name(),
                        "/console/brands.xhtml")
                .onlyIf(change.state() == PartnershipState.OFFERED);
    }
}
