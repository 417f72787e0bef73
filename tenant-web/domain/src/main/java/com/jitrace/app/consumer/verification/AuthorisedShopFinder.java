package com.jitrace.app.consumer.verification;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.identifier.Identifier;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.QueryCache;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the shops that may sell an item's product: the brand's own, and those of partners whose authorisation covers their place today. */
@ApplicationScoped
public class AuthorisedShopFinder {
    private static final int SHOPS_MAX = 10;
    private static final int ONLINE_SHOPS_MAX = 5;
    private static final QueryCache.Query<Shops> SHOPS =
            new QueryCache.Query<>(shops -> 1_000 * shops.first().size(), "site");
    private static final QueryCache.Query<List<CertifiedAuthorisation>> IN_REGION = new QueryCache.Query<>(
            all -> 1_000 * all.size(), LicenceAndAuthorisationQueries.AUTHORISATIONS_TABLE, "site");

    /** @param more whether the region has further shops */
    public record Shops(List<Site> first, boolean more) {
        public static final Shops NONE = new Shops(List.of(), false);
    }

    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final QueryCache cache;
    private final VerdictFactQueries verdictFactQueries;

    @Inject
    AuthorisedShopFinder(
            Databases databases,
            ReadModelQueries readModelQueries,
            QueryCache cache,
            VerdictFactQueries verdictFactQueries) {
        this.cache = cache;
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.verdictFactQueries = verdictFactQueries;
    }

    /** Those in the consumer's region, or else in that of the item's last step, and the online shops of that country. */
    public Shops near(Verdict verdict) {
        String region = verdict.place().isEmpty()
                ? verdict.events().stream()
                        .map(ItemJourneyStep::region)
                        .filter(named -> !named.isEmpty())
                        .reduce("", (earlier, later) -> later)
                : verdict.comparison().consumer().region();
        return verdict.item()
                .filter(item -> !region.isEmpty())
                .map(item -> databases.readOnly(item.brand(), () -> {
                    List<PartyId> here = sellers(item, region, verdict.record().checkedAt());
                    return cache.get(SHOPS, List.of(region, here), () -> in(region, here));
                }))
                .orElse(Shops.NONE);
    }

    private List<PartyId> sellers(IssuedItem item, String region, long now) {
        return cache
                .get(
                        IN_REGION,
                        List.of(region),
                        () -> ofPartnersWithSites().stream()
                                .filter(auth -> AreaHierarchy.overlap(auth.regions(), region))
                                .toList())
                .stream()
                .filter(auth -> auth.allows("sell", now) && auth.covers(item.productId()))
                .map(CertifiedAuthorisation::toParty)
                .distinct()
                .toList();
    }

    /** Most of a brand's thousands of dealers have none. */
    private List<CertifiedAuthorisation> ofPartnersWithSites() {
        Set<PartyId> parties = verdictFactQueries.siteCountsByPartner().keySet();
        return readModelQueries.authorisationsOfAny(Identifier.values(parties));
    }

    private Shops in(String region, List<PartyId> here) {
        // for a whole country, no shop is near
        List<String> places =
                Regions.known(region) ? AreaHierarchy.overlapping(region) : List.of(AreaHierarchy.country(region));

        List<Site> shops = verdictFactQueries.shopsIn(places, here, SHOPS_MAX);
        List<Site> online = verdictFactQueries.onlineShopsIn(region, here, ONLINE_SHOPS_MAX);
        return new Shops(
                Stream.concat(shops.stream().limit(SHOPS_MAX), online.stream()).toList(), shops.size() > SHOPS_MAX);
    }
}
