package com.jitrace.app.exchange.route.goods;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.PartyScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Finds the products that another system names, among those that the current user's organisation handles. */
@ApplicationScoped
public class ProductLookup {
    private final CurrentUser user;
    private final OrganisationDirectory organisationDirectory;
    private final ProductCatalogue productCatalogue;

    @Inject
    ProductLookup(CurrentUser user, OrganisationDirectory organisationDirectory, ProductCatalogue productCatalogue) {
        this.user = user;
        this.organisationDirectory = organisationDirectory;
        this.productCatalogue = productCatalogue;
    }

    /** By GTIN, or by an SKU of its own catalogue. A dealer's SKUs are not those of its brands. */
    public Optional<Product> find(String number) {
        OrganisationId self = user.required().organisation();
        return organisationDirectory.parties(self, PartyScope.ACTIVE_OR_OFFERED).stream()
                .flatMap(party -> productCatalogue.withGtin(party.tenant(), number).stream())
                .findFirst()
                .or(() -> productCatalogue.withSku(self, number));
    }
}
