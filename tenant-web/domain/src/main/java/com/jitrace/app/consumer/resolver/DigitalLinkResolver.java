package com.jitrace.app.consumer.resolver;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Languages;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the links for a Digital Link: the GS1 prefix gives the brand, and the brand's product data give the targets. */
@ApplicationScoped
public class DigitalLinkResolver {
    private static final String START = "/";
    private static final String ITEM = "verificationService";
    private static final String RECORD = "traceability";
    private static final String HOME = "homepage";

    private final ChainGateway chain;
    private final OrganisationDirectory organisationDirectory;
    private final ProductCatalogue productCatalogue;

    @Inject
    DigitalLinkResolver(
            ChainGateway chain, OrganisationDirectory organisationDirectory, ProductCatalogue productCatalogue) {
        this.chain = chain;
        this.organisationDirectory = organisationDirectory;
        this.productCatalogue = productCatalogue;
    }

    /** The links for every level of the address, the most specific first; empty when no brand of this platform has this GTIN on the chain. */
    public Optional<LinkSet> links(DigitalLink link) {
        return link.gtin().flatMap(this::product).map(found -> new LinkSet(levels(link, found)));
    }

    /** The brand that has this GTIN on the chain. */
    public Optional<OrganisationId> brandOf(String gtin) {
        return product(gtin).flatMap(Found::brand).map(Organisation::id);
    }

    private record Found(Product product, Optional<Organisation> brand) {}

    private Optional<Found> product(String gtin) {
        return chain.head().height() == 0 ? Optional.empty() : byHash(gtin).or(() -> byPrefix(gtin));
    }

    private Optional<Found> byPrefix(String gtin) {
        for (Organisation brand : organisationDirectory.withPrefixes(prefixes ->
                Gtin.read(gtin).filter(read -> read.isUnder(prefixes)).isPresent())) {
            Optional<Product> product = productCatalogue
                    .withGtin(brand.id(), gtin)
                    .filter(known -> brand(known.id()).isPresent());
            if (product.isPresent()) {
                return Optional.of(new Found(product.get(), Optional.of(brand)));
            }
        }
        return Optional.empty();
    }

    /** Products of the first two releases are on the chain with their GTIN's hash, which decides between brands whose prefixes overlap. */
    private Optional<Found> byHash(String gtin) {
        String key =
                "gtin." + Hash.over(gtin.getBytes(StandardCharsets.US_ASCII)).hex();
        Optional<ProductId> product = chain.state(key).value().map(value -> new ProductId(value.text("product")));
        return product.flatMap(id -> brand(id)
                .flatMap(brand -> productCatalogue
                        .find(brand, id)
                        .map(known -> new Found(known, organisationDirectory.find(brand)))));
    }

    private Optional<OrganisationId> brand(ProductId product) {
        Optional<CanonicalJson> value = chain.state("product." + product).value();
        return value.flatMap(known -> organisationDirectory.partyById(new PartyId(known.text("brand"))))
                .map(Party::organisation);
    }

    private static List<LinkSet.Level> levels(DigitalLink link, Found found) {
        List<LinkSet.Level> levels = new ArrayList<>();
        List<String> paths = link.levels();
        String name = found.product().name();
        if (link.serial().isPresent()) {
            String serial = link.serial().get();
            List<LinkTarget> own = ofItem(paths.get(0), link.gtin().orElseThrow(), serial);
            levels.add(new LinkSet.Level(paths.get(0), name + ", " + serial, own));
        }
        levels.add(new LinkSet.Level(paths.get(paths.size() - 1), name, ofProduct(found)));
        return levels;
    }

    private static List<LinkTarget> ofItem(String path, String gtin, String serial) {
        return List.of(
                LinkTarget.own(ITEM, path, say("link.page"), languages(), "text/html"),
                LinkTarget.own(
                        RECORD,
                        "/api/v1/items/" + gtin + "/" + PercentEncoding.encode(serial),
                        say("link.data"),
                        List.of("en"),
                        "application/json"));
    }

    /** The brand's own links, then its validated domain, then the page for typing a code. */
    private static List<LinkTarget> ofProduct(Found found) {
        List<LinkTarget> targets = new ArrayList<>();
        found.product()
                .sheet()
                .links()
                .forEach(given -> targets.add(new LinkTarget(
                        given.type(), given.address(), given.title(), List.of(given.language()), "", false)));
        found.brand()
                .map(Organisation::domain)
                .filter(domain -> !domain.isEmpty())
                .ifPresent(domain -> targets.add(
                        new LinkTarget(HOME, "https://" + domain + "/", say("link.home"), List.of(), "", false)));
        targets.add(LinkTarget.own(ITEM, START, say("link.start"), languages(), "text/html"));
        return targets;
    }

    private static String say(String key) {
        return Texts.in(Language.ENGLISH).say(key);
    }

    private static List<String> languages() {
        return Languages.all().stream().map(Language::tag).toList();
    }
}
