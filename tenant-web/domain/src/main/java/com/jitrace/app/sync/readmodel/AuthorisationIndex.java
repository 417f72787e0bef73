package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** A brand's authorisations, arranged so that a verdict need not go through those of all partners. Threads may share it. */
public final class AuthorisationIndex {
    /** @param since the last time at which any authorisation began or ended */
    private record SellingRegions(long since, Set<String> regions) {}

    private final List<CertifiedAuthorisation> all;
    private final Map<PartyId, List<CertifiedAuthorisation>> byParty;
    private final NavigableSet<Long> changes = new TreeSet<>();

    /** Products that no authorisation names share the key "*". */
    private final Map<String, SellingRegions> sellingByProduct = new ConcurrentHashMap<>();

    private final Set<String> namedProducts;

    public AuthorisationIndex(List<CertifiedAuthorisation> authorisations) {
        all = List.copyOf(authorisations);
        byParty = all.stream().collect(Collectors.groupingBy(CertifiedAuthorisation::toParty));
        namedProducts = all.stream().flatMap(one -> one.products().stream()).collect(Collectors.toSet());
        for (CertifiedAuthorisation one : all) {
            changes.add(one.from());
            changes.add(one.until() == Long.MAX_VALUE ? one.until() : one.until() + 1);
        }
    }

    public List<CertifiedAuthorisation> all() {
        return all;
    }

    /** Also those that have ended. */
    public List<CertifiedAuthorisation> of(PartyId party) {
        return byParty.getOrDefault(party, List.of());
    }

    /** The regions and countries in which any partner may sell the product at this time, or "*". */
    public Set<String> sellingRegions(ProductId productId, long time) {
        String product = namedProducts.contains(productId.value()) ? productId.value() : "*";
        long since = Objects.requireNonNullElse(changes.floor(time), Long.MIN_VALUE);
        SellingRegions known = sellingByProduct.get(product);
        if (known == null || known.since() != since) {
            known = new SellingRegions(
                    since,
                    all.stream()
                            .filter(one -> one.allows("sell", time) && one.covers(new ProductId(product)))
                            .flatMap(one -> one.regions().stream())
                            .collect(Collectors.toUnmodifiableSet()));
            sellingByProduct.put(product, known);
        }
        return known.regions();
    }
}
