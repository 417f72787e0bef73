package com.jitrace.app.governance.tier;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.notification.Addressees;
import com.jitrace.app.organisation.notification.Notifier;
import com.jitrace.app.organisation.notification.Notifying;
import com.jitrace.app.organisation.partner.PartnershipChanged;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.sync.projection.EntryCertified;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Tells a partner that one of its authorisations was revoked, and each side of the other's offer, acceptance or leaving. */
@ApplicationScoped
class PartnershipNotifications {
    @Produces
    Subscriber notifier(Notifying notifying, Organisations organisations) {
        return new Notifier("revocation-notifications", notifying)
                .on(
                        PartnershipChanged.TYPE,
                        PartnershipChanged.class,
                        (brand, change) -> organisations
                                .partyById(change.party())
                                .flatMap(party -> message(organisations, party, change)))
                .on(
                        "entry.revoke",
                        EntryCertified.class,
                        (organisation, entry) -> organisations
                                .partyById(entry.author())
                                .filter(author -> !author.organisation().equals(organisation)
                                        && !author.tenant().equals(organisation))
                                .flatMap(author -> organisations.find(author.tenant()))
                                .map(brand -> Addressees.roles(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER)
                                        .get("partner.revoked", brand.name(), "/console/brands.xhtml")));
    }

    private static Optional<Notifier.Message> message(
            Organisations organisations, Party party, PartnershipChanged change) {
        if (change.byPartner()) {
            return organisations
                    .find(party.organisation())
                    .map(partner -> Addressees.roles(Role.BRAND_ADMIN)
                            .get(
                                    change.state() == PartnershipState.ENDED
                                            ? "partnership.left"
                                            : "partnership.accepted",
                                    partner.name(),
                                    "/console/partners.xhtml?partner=" + party.id()));
        }
        return new Addressees.InOrganisations(
                        List.of(party.organisation()), Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER))
                .get(
                        "partnership.offered",
                        organisations.find(party.tenant()).orElseThrow().name(),
                        "/console/brands.xhtml")
                .onlyIf(change.state() == PartnershipState.OFFERED);
    }
}
