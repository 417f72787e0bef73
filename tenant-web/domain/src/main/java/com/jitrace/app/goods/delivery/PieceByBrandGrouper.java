package com.jitrace.app.goods.delivery;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.AccessCheckedCodeResolver;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.EventGoods;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Groups pieces by the brand that issued them, as entries need them, and checks the authorisation. */
@ApplicationScoped
class PieceByBrandGrouper {
    private final OrganisationDirectory organisationDirectory;
    private final AccessCheckedCodeResolver accessCheckedCodeResolver;
    private final ReadModelQueries readModelQueries;
    private final Clock clock;

    @Inject
    PieceByBrandGrouper(
            OrganisationDirectory organisationDirectory,
            AccessCheckedCodeResolver accessCheckedCodeResolver,
            ReadModelQueries readModelQueries,
            Clock clock) {
        this.organisationDirectory = organisationDirectory;
        this.accessCheckedCodeResolver = accessCheckedCodeResolver;
        this.readModelQueries = readModelQueries;
        this.clock = clock;
    }

    /** One share for each brand; pieces of brands for which this organisation does not work are left out. */
    List<SelectionBrandShare> of(OrganisationId self, ItemSet pieces) {
        Map<String, ItemSet> byBrand = new TreeMap<>();
        Map<String, Set<ProductId>> products = new TreeMap<>();
        for (BatchRef ref : pieces.refs()) {
            Optional<IssuedBatch> batch = accessCheckedCodeResolver.findBatch(self, ref);
            batch.ifPresent(found -> {
                String brand = found.brand().value();
                ItemSet some = pieces.and(ItemSet.of(ref, 0, found.batchCount() - 1));
                byBrand.merge(brand, some, ItemSet::or);
                products.computeIfAbsent(brand, b -> new HashSet<>()).add(found.productId());
            });
        }
        List<SelectionBrandShare> shares = new ArrayList<>();
        byBrand.forEach((brand, some) -> {
            OrganisationId id = new OrganisationId(brand);
            shares.add(new SelectionBrandShare(
                    organisationDirectory
                            .findParty(self, id, PartyScope.NOT_DECLINED)
                            .orElseThrow(),
                    id.equals(self),
                    new EventGoods.Loose(some.items()),
                    Set.copyOf(products.getOrDefault(brand, Set.of())),
                    some.count()));
        });
        return shares;
    }

    /** Whether a valid authorisation covers this act; a brand needs none for its own goods. */
    boolean mayRecord(SelectionBrandShare share, AuthorisableAct act, Optional<PlaceInput> where) {
        if (share.own()) {
            return true;
        }
        long now = clock.millis();
        String region = where.map(PlaceInput::region).orElse("");
        return readModelQueries.authorisations().stream()
                .filter(auth -> auth.toParty().equals(share.party().id()))
                .anyMatch(auth -> isInForce(auth, now)
                        && auth.acts().contains(act.written())
                        && share.products().stream().allMatch(auth::covers)
                        && auth.regions().stream()
                                .anyMatch(area -> area.equals("*") || AreaHierarchy.overlap(area, region)));
    }

    private static boolean isInForce(CertifiedAuthorisation auth, long now) {
        return !auth.revoked() && auth.from() <= now && now <= auth.until();
    }
}
