package com.jitrace.app.goods.lot;

import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Names an organisation's own lot for people, by its number and its product. Call it outside transactions. */
@ApplicationScoped
public class LotNameLookup {
    private final Databases databases;
    private final LotRepository lotRepository;
    private final ProductCatalogue productCatalogue;

    @Inject
    LotNameLookup(Databases databases, LotRepository lotRepository, ProductCatalogue productCatalogue) {
        this.databases = databases;
        this.lotRepository = lotRepository;
        this.productCatalogue = productCatalogue;
    }

    /** Empty if the organisation has no lot with this id. */
    public Optional<String> find(OrganisationId self, String id) {
        return databases
                .inTransaction(self, () -> lotRepository.findProductionLot(id))
                .map(lot -> lot.label()
                        + productCatalogue
                                .find(self, lot.productId())
                                .map(product -> " · " + product.name())
                                .orElse(""));
    }
}
