package com.jitrace.app.supply.consent;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Finds the names of a consent's product, sender and customer. Call it outside transactions. */
@ApplicationScoped
class SupplyNameService {
    private final OrganisationDirectory organisationDirectory;
    private final ProductCatalogue productCatalogue;

    @Inject
    SupplyNameService(OrganisationDirectory organisationDirectory, ProductCatalogue productCatalogue) {
        this.organisationDirectory = organisationDirectory;
        this.productCatalogue = productCatalogue;
    }

    SupplyConsentNames of(OrganisationId maker, PartyId party, ProductId productId) {
        Party supplier = organisationDirectory.partyById(party).orElseThrow();
        Product product = productCatalogue.find(maker, productId).orElseThrow();
        return new SupplyConsentNames(
                product.name(), product.gtin(), name(supplier.organisation()), name(supplier.tenant()));
    }

    private String name(OrganisationId organisation) {
        return organisationDirectory.find(organisation).orElseThrow().name();
    }
}
