package com.jitrace.app.web.console.insight;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.supply.trace.NamingProducts;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Finds the names of parties, products and regions as this organisation knows them, each once in a request. */
@RequestScoped
public class TraceNames {
    private final Databases databases;
    private final Organisations organisations;
    private final Partners partners;
    private final Catalogue catalogue;
    private final CurrentUser user;
    private final Map<String, String> parties = new HashMap<>();
    private final Map<String, String> products = new HashMap<>();

    private final Map<String, String> batches = new HashMap<>();

    @Inject
    private Shell shell;

    @Inject
    private NamingProducts naming;

    @Inject
    TraceNames(
            Databases databases,
            Organisations organisations,
            Partners partners,
            Catalogue catalogue,
            CurrentUser user) {
        this.databases = databases;
        this.organisations = organisations;
        this.partners = partners;
        this.catalogue = catalogue;
        this.user = user;
    }

    /** The own name, a brand's public name, a partner's name, or the beginning of the party's id. */
    public String party(String id) {
        return id.isEmpty() ? "" : parties.computeIfAbsent(id, this::named);
    }

    private String named(String id) {
        Optional<Party> party = organisations.partyById(id);
        if (party.filter(known -> known.organisation().equals(user.required().organisation()))
                .isPresent()) {
            return shell.organisation();
        }
        return party.filter(known -> known.organisation().equals(known.tenant()))
                .flatMap(known -> organisations.find(known.organisation()))
                .map(Organisation::name)
                .or(() -> databases.of(user.required().organisation(), session -> partners.name(session, id)))
                .orElseGet(() -> id.substring(0, Math.min(8, id.length())));
    }

    /** A product's name; other ids are returned unchanged. */
    public String product(String id) {
        return products.computeIfAbsent(
                id,
                asked -> catalogue
                        .find(user.required().organisation(), asked)
                        .map(Product::name)
                        .orElse(asked));
    }

    /** The name of a batch's product, of any brand; "" for batches that this organisation may not see. */
    public String productOf(String ref) {
        return batches.computeIfAbsent(ref, asked -> naming.find(asked).orElse(""));
    }

    /** A region's name without the country, for lists. */
    public String region(String region) {
        if (region.isEmpty()) {
            return shell.say("goods.no-place");
        }
        String country =
                Regions.countryName(region.substring(0, 2), shell.text().language());
        String name = place(region).replace(", " + country, "");
        return name.startsWith(country) && name.length() > country.length() ? name.substring(country.length()) : name;
    }

    public String place(String region) {
        return region.isEmpty() ? "" : Regions.name(region, shell.text().language());
    }
}
