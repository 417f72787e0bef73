package com.jitrace.app.organisation.site;

import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.partner.PartnershipChanged;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.partner.Partnerships;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Copies a partner's own shops to the brands of its active partnerships, for their consumers' pages. Its warehouses stay with it. */
@ApplicationScoped
class CopyingShops implements Subscriber {
    private final Databases databases;
    private final Organisations organisations;
    private final Partnerships partnerships;
    private final SiteRepository siteRepository;

    @Inject
    CopyingShops(
            Databases databases,
            Organisations organisations,
            Partnerships partnerships,
            SiteRepository siteRepository) {
        this.partnerships = partnerships;
        this.databases = databases;
        this.organisations = organisations;
        this.siteRepository = siteRepository;
    }

    @Override
    public String name() {
        return "shop-copies";
    }

    @Override
    public Set<String> types() {
        return Set.of(SitesChanged.TYPE, PartnershipChanged.TYPE);
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        if (event.type().equals(PartnershipChanged.TYPE)) {
            organisations.partyById(event.as(PartnershipChanged.class).party()).ifPresent(this::copy);
        } else {
            organisations.parties(organisation, PartyScope.ACTIVE_OR_FORMER).stream()
                    .filter(party -> !party.tenant().equals(organisation))
                    .forEach(this::copy);
        }
        return Result.DONE;
    }

    private void copy(Party party) {
        List<Site> copies = partnerships.newestState(party) == PartnershipState.ACTIVE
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
