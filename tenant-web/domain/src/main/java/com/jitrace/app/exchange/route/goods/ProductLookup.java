package com.jitrace.app.exchange.route.goods;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.PartyScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Finds the products that another system names, among those that the current user's organisation handles. */
@ApplicationScoped
public class ProductLookup {
    private final CurrentUser user;
    private final Organisations organisations;
    private final Catalogue catalogue;

    @Inject
    ProductLookup(CurrentUser user, Organisations organisations, Catalogue catalogue) {
        this.user = user;
        this.organisations = organisations;
        this.catalogue = catalogue;
    }

    /** By GTIN, or by an SKU of its own catalogue. A dealer's SKUs are not those of its brands. */
    public Optional<Product> find(String number) {
        OrganisationId self = user.required().organisation();
        return organisations.parties(self, PartyScope.ACTIVE_OR_OFFERED).stream()
                .flatMap(party -> catalogue.withGtin(party.tenant(), number).stream())
                .findFirst()
                .or(() -> catalogue.withSku(self, number));
    }
}
