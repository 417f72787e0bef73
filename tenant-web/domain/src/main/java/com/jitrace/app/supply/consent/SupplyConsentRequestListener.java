package com.jitrace.app.supply.consent;

import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.partner.PartnershipChangedEvent;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.supply.part.ApprovedSourceChecker;
import com.jitrace.app.supply.part.CodesGrantedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Asks a maker as soon as a customer and a sender have agreed on its goods, so that the first shipment need not wait. */
@ApplicationScoped
class SupplyConsentRequestListener implements DomainEventListener {
    private final OrganisationDirectory organisationDirectory;
    private final PartnershipService partnershipService;
    private final ApprovedSourceChecker approvedSourceChecker;
    private final ProductCatalogue productCatalogue;
    private final SupplyConsentRequestService supplyConsentRequestService;

    @Inject
    SupplyConsentRequestListener(
            OrganisationDirectory organisationDirectory,
            PartnershipService partnershipService,
            ApprovedSourceChecker approvedSourceChecker,
            ProductCatalogue productCatalogue,
            SupplyConsentRequestService supplyConsentRequestService) {
        this.organisationDirectory = organisationDirectory;
        this.partnershipService = partnershipService;
        this.approvedSourceChecker = approvedSourceChecker;
        this.productCatalogue = productCatalogue;
        this.supplyConsentRequestService = supplyConsentRequestService;
    }

    @Override
    public String name() {
        return "supply-requests";
    }

    @Override
    public Set<String> types() {
        return Set.of(CodesGrantedEvent.TYPE, PartnershipChangedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId customer, StoredEvent event) {
        PartyId party = new PartyId(
                event.type().equals(CodesGrantedEvent.TYPE)
                        ? event.as(CodesGrantedEvent.class).supplier()
                        : event.as(PartnershipChangedEvent.class).party());
        organisationDirectory
                .partyById(party)
                .filter(supplier -> partnershipService.newestState(supplier) == PartnershipState.ACTIVE)
                .ifPresent(this::request);
        return Result.DONE;
    }

    private void request(Party supplier) {
        for (String gtin : approvedSourceChecker.gtins(supplier)) {
            for (Party atMaker : organisationDirectory.parties(supplier.organisation(), PartyScope.ACTIVE)) {
                productCatalogue
                        .withGtin(atMaker.tenant(), gtin)
                        .ifPresent(product -> supplyConsentRequestService.request(
                                atMaker.tenant(), supplier.id(), product.id(), () -> false));
            }
        }
    }
}
