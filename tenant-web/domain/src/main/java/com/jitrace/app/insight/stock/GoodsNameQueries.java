package com.jitrace.app.insight.stock;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.partner.PartnerDirectory;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;

/** The parties and products that the signed-in organisation knows by name, read once in a request. */
@RequestScoped
public class GoodsNameQueries {
    private static final QueryCache.Query<Map<String, BatchProduct>> OWN_PRODUCTS =
            new QueryCache.Query<>(all -> 300 * all.size(), "product");

    /** More batches than this take longer to send and parse than to find by their products. */
    private static final int NAMED_BATCHES_MAX = 200;

    /** A search names these batches, and all batches of these products. */
    public record NamedGoods(List<ProductId> ownProducts, List<String> batches) {}

    public record BatchProduct(OrganisationId brand, String id, String name, String unit) {}

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PartnerLookup partnerLookup;
    private final CurrentUser user;
    private final Map<List<String>, NamedGoods> named = new HashMap<>();
    private @Nullable List<Party> own;
    private @Nullable Map<String, String> names;
    private @Nullable Map<String, String> others;
    private @Nullable PartnerDirectory directory;
    private final QueryCache cache;
    private final Session session;
    private final ProductSearchQueries productSearchQueries;

    @Inject
    GoodsNameQueries(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PartnerLookup partnerLookup,
            CurrentUser user,
            QueryCache cache,
            Session session,
            ProductSearchQueries productSearchQueries) {
        this.cache = cache;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.partnerLookup = partnerLookup;
        this.user = user;
        this.session = session;
        this.productSearchQueries = productSearchQueries;
    }

    private List<Party> own() {
        if (own == null) {
            own = organisationDirectory.parties(user.required().organisation(), PartyScope.NOT_DECLINED);
        }
        return own;
    }

    /** The ids with which this organisation appears on the chain. */
    public List<PartyId> ownParties() {
        return own().stream().map(Party::id).toList();
    }

    /** Names by party id: itself, its partners, the brands for which it works, and the partners that those let it see. */
    public Map<String, String> parties() {
        if (names == null) {
            Map<String, String> all = new LinkedHashMap<>();
            directory().all().forEach(partner -> all.put(partner.party().value(), partner.name()));
            all.putAll(others());
            names = all;
        }
        return names;
    }

    /** Returns the name of one of the {@link #parties}, without going through all. */
    public Optional<String> party(PartyId id) {
        return Optional.ofNullable(others().get(id.value()))
                .or(() -> directory().find(id).map(PartnerDirectoryEntry::name));
    }

    /** Its own partners. */
    public PartnerDirectory directory() {
        if (directory == null) {
            directory = partnerLookup.directory(user.required().organisation());
        }
        return directory;
    }

    private Map<String, String> others() {
        if (others == null) {
            SignedInUser who = user.required();
            Map<String, String> all = new HashMap<>();
            for (Party party : own()) {
                all.put(party.id().value(), who.organisationName());
                if (!party.tenant().equals(who.organisation())) {
                    organisationDirectory
                            .find(party.tenant())
                            .ifPresent(brand -> all.put(
                                    organisationDirectory.brandParty(brand.id()).value(), brand.name()));
                    partnerLookup
                            .addressees(who.organisation(), party.tenant())
                            .forEach(one -> all.put(one.party().value(), one.name()));
                }
            }
            others = all;
        }
        return others;
    }

    /** The organisation's own products, by their id. */
    public Map<String, BatchProduct> ownProducts() {
        OrganisationId self = user.required().organisation();
        return databases.readOnly(
                self,
                () -> cache.get(
                        OWN_PRODUCTS,
                        List.of(),
                        () -> Sql.of("SELECT id, name, unit FROM product")
                                .list(
                                        session,
                                        row -> new BatchProduct(
                                                self,
                                                row.getString("id"),
                                                row.getString("name"),
                                                row.getString("unit")))
                                .stream()
                                .collect(Collectors.toUnmodifiableMap(BatchProduct::id, product -> product))));
    }

    /** The products of batches, by the batch; the caller has found the batches in this organisation's read model. */
    public Map<String, BatchProduct> products(Collection<BatchRef> refs) {
        Map<String, BatchProduct> all = new HashMap<>();
        Sql query = Sql.of(
                "SELECT b.ref, p.id, p.name, p.unit FROM code_batch b JOIN product p ON p.id = b.product_id WHERE b.ref IN (?)",
                refs);
        for (Party party : refs.isEmpty() ? List.<Party>of() : own()) {
            databases
                    .readOnly(
                            party.tenant(),
                            () -> query.list(
                                    session,
                                    row -> Map.entry(
                                            row.getString("ref"),
                                            new BatchProduct(
                                                    party.tenant(),
                                                    row.getString("id"),
                                                    row.getString("name"),
                                                    row.getString("unit")))))
                    .forEach(one -> all.put(one.getKey(), one.getValue()));
        }
        return all;
    }

    /**
     * Finds the goods whose batch is the text, or whose product it names. Call it outside transactions.
     *
     * @param product id of the only product that counts, or ""
     */
    public NamedGoods named(String text, ProductId product) {
        return named.computeIfAbsent(List.of(text, product.value()), asked -> find(text, product));
    }

    private NamedGoods find(String text, ProductId product) {
        List<String> batches = batchesOfOtherBrands(text, product);
        return databases.readOnly(user.required().organisation(), () -> {
            List<String> own = productSearchQueries.batches(text, product, NAMED_BATCHES_MAX);
            return new NamedGoods(
                    own.size() < NAMED_BATCHES_MAX ? List.of() : productSearchQueries.productIds(text, product),
                    Stream.concat(own.stream(), batches.stream()).toList());
        });
    }

    /** Returns the batches of a product of one of the brands for which the organisation works. */
    public List<String> batchesOfOtherBrands(ProductId product) {
        return batchesOfOtherBrands("", product);
    }

    private List<String> batchesOfOtherBrands(String text, ProductId product) {
        return own().stream()
                .filter(party -> !party.tenant().equals(user.required().organisation()))
                .flatMap(party -> databases
                        .readOnly(party.tenant(), () -> productSearchQueries.batches(text, product, Integer.MAX_VALUE))
                        .stream())
                .toList();
    }
}
