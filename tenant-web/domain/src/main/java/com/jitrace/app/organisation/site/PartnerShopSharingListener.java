package com.jitrace.app.organisation.site;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.partner.PartnershipChangedEvent;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Copies a partner's own shops to the brands of its active partnerships, for their consumers' pages. Its warehouses stay with it. */
@ApplicationScoped
class PartnerShopSharingListener implements DomainEventListener {
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PartnershipService partnershipService;
    private final SiteRepository siteRepository;

    @Inject
    PartnerShopSharingListener(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnershipService partnershipService,
            SiteRepository siteRepository) {
        this.partnershipService = partnershipService;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.siteRepository = siteRepository;
    }

    @Override
    public String name() {
        return "shop-copies";
    }

    @Override
    public Set<String> types() {
        return Set.of(SitesChangedEvent.TYPE, PartnershipChangedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        if (event.type().equals(PartnershipChangedEvent.TYPE)) {
            organisationDirectory
                    .partyById(
                            new PartyId(event.as(PartnershipChangedEvent.class).party()))
                    .ifPresent(this::copy);
        } else {
            organisationDirectory.parties(organisation, PartyScope.ACTIVE_OR_FORMER).stream()
                    .filter(party -> !party.tenant().equals(organisation))
                    .forEach(this::copy);
        }
        return Result.DONE;
    }

    private void copy(Party party) {
        List<Site> copies = partnershipService.newestState(party) == PartnershipState.ACTIVE
                ? databases.inTransaction(party.organisation(), siteRepository::own).stream()
                        .filter(Site::sells)
                        .map(shop -> shop.copiedFor(party.id()))
                        .toList()
                : List.of();
        databases.inTransaction(party.tenant(), () -> {
            if (!copies.equals(siteRepository.copiesOf(party.id()))) {
                siteRepository.deleteCopiesOf(party.id());
                siteRepository.store(copies);
            }
            return true;
        });
    }
}
