package com.jitrace.app.supply.consent;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.partner.PartnershipChanged;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.partner.Partnerships;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.supply.part.ApprovedSources;
import com.jitrace.app.supply.part.CodesGranted;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Asks a maker as soon as a customer and a sender have agreed on its goods, so that the first shipment need not wait. */
@ApplicationScoped
class SupplyRequestListener implements Subscriber {
    private final Organisations organisations;
    private final Partnerships partnerships;
    private final ApprovedSources sources;
    private final Catalogue catalogue;
    private final SupplyRequestService requests;

    @Inject
    SupplyRequestListener(
            Organisations organisations,
            Partnerships partnerships,
            ApprovedSources sources,
            Catalogue catalogue,
            SupplyRequestService requests) {
        this.organisations = organisations;
        this.partnerships = partnerships;
        this.sources = sources;
        this.catalogue = catalogue;
        this.requests = requests;
    }

    @Override
    public String name() {
        return "supply-requests";
    }

    @Override
    public Set<String> types() {
        return Set.of(CodesGranted.TYPE, PartnershipChanged.TYPE);
    }

    @Override
    public Result handle(OrganisationId customer, StoredEvent event) {
        String party = event.type().equals(CodesGranted.TYPE)
                ? event.as(CodesGranted.class).supplier()
                : event.as(PartnershipChanged.class).party();
        organisations
                .partyById(party)
                .filter(supplier -> partnerships.newestState(supplier) == PartnershipState.ACTIVE)
                .ifPresent(this::request);
        return Result.DONE;
    }

    private void request(Party supplier) {
        for (String gtin : sources.gtins(supplier)) {
            for (Party atMaker : organisations.parties(supplier.organisation(), PartyScope.ACTIVE)) {
                catalogue
                        .withGtin(atMaker.tenant(), gtin)
                        .ifPresent(product ->
                                requests.request(atMaker.tenant(), supplier.id(), product.id(), () -> false));
            }
        }
    }
}
