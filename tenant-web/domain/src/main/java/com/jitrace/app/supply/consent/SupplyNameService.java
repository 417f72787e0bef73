package com.jitrace.app.supply.consent;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Finds the names of a consent's product, sender and customer. Call it outside transactions. */
@ApplicationScoped
class SupplyNameService {
    private final Organisations organisations;
    private final Catalogue catalogue;

    @Inject
    SupplyNameService(Organisations organisations, Catalogue catalogue) {
        this.organisations = organisations;
        this.catalogue = catalogue;
    }

    SupplyNames of(OrganisationId maker, String party, String productId) {
        Party supplier = organisations.partyById(party).orElseThrow();
        Product product = catalogue.find(maker, productId).orElseThrow();
        return new SupplyNames(product.name(), product.gtin(), name(supplier.organisation()), name(supplier.tenant()));
    }

    private String name(OrganisationId organisation) {
        return organisations.find(organisation).orElseThrow().name();
    }
}
