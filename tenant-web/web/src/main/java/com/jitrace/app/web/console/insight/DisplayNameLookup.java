package com.jitrace.app.web.console.insight;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.supply.trace.PartyNameLookup;
import com.jitrace.app.supply.trace.ProductNameService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.Map;

/** Finds the names of parties, products and regions as this organisation knows them, each once in a request. */
@RequestScoped
public class DisplayNameLookup {
    private final ProductCatalogue productCatalogue;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private final ProductNameService productNameService;
    private final PartyNameLookup partyNameLookup;
    private final Map<PartyId, String> parties = new HashMap<>();
    private final Map<ProductId, String> products = new HashMap<>();

    private final Map<BatchRef, String> batches = new HashMap<>();

    @Inject
    DisplayNameLookup(
            ProductCatalogue productCatalogue,
            CurrentUser user,
            ConsolePageContext consolePageContext,
            ProductNameService productNameService,
            PartyNameLookup partyNameLookup) {
        this.productCatalogue = productCatalogue;
        this.user = user;
        this.consolePageContext = consolePageContext;
        this.productNameService = productNameService;
        this.partyNameLookup = partyNameLookup;
    }

    /** The own name, a brand's public name, a partner's name, or the beginning of the party's id. */
    public String party(PartyId id) {
        return id.isEmpty() ? "" : parties.computeIfAbsent(id, partyNameLookup::of);
    }

    /** A product's name; other ids are returned unchanged. */
    public String product(ProductId id) {
        return products.computeIfAbsent(
                id,
                asked -> productCatalogue
                        .find(user.required().organisation(), asked)
                        .map(Product::name)
                        .orElse(asked.value()));
    }

    /** The name of a batch's product, of any brand; "" for batches that this organisation may not see. */
    public String productOf(BatchRef ref) {
        return batches.computeIfAbsent(
                ref, asked -> productNameService.find(asked).orElse(""));
    }

    /** A region's name without the country, for lists. */
    public String region(String region) {
        if (region.isEmpty()) {
            return consolePageContext.say("goods.no-place");
        }
        String country = Regions.countryName(
                region.substring(0, 2), consolePageContext.text().language());
        String name = place(region).replace(", " + country, "");
        return name.startsWith(country) && name.length() > country.length() ? name.substring(country.length()) : name;
    }

    public String place(String region) {
        return region.isEmpty()
                ? ""
                : Regions.name(region, consolePageContext.text().language());
    }
}
