package com.jitrace.app.channel.inspection;

import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.site.SiteRepository;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.SpellingNormaliser;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares a seller with the online shops of the brand and its partners, in the caller's transaction on the brand's database. */
@Dependent
class OnlineSellerMatcher {
    /** Without its scheme, and without the names that lead to the same site. */
    private static final Pattern ADDRESS = Pattern.compile(
            "(?:https?://)?(?:www\\.|m\\.)?(?<host>[a-z0-9-]+(?:\\.[a-z0-9-]+)*\\.[a-z]{2,})(?<path>/[^?#\\s]*)?(?:\\?(?<query>[^#\\s]*))?(?:#\\S*)?");

    /** @param path ends with a slash */
    private record Address(String host, String path, List<String> parameters) {
        static Optional<Address> read(String text) {
            return Optional.of(ADDRESS.matcher(text.toLowerCase(Locale.ROOT)))
                    .filter(Matcher::matches)
                    .map(found -> new Address(
                            found.group("host"),
                            (Objects.toString(found.group("path"), "") + "/").replace("//", "/"),
                            Stream.ofNullable(found.group("query"))
                                    .flatMap(query -> Stream.of(query.split("&")))
                                    .toList()));
        }

        /** Marketplaces tell their shops apart by host, path or parameter. */
        boolean includes(Address listing) {
            return host.equals(listing.host)
                    && listing.path.startsWith(path)
                    && listing.parameters.containsAll(parameters);
        }
    }

    private final SiteRepository siteRepository;
    private final ReadModelQueries readModelQueries;

    @Inject
    OnlineSellerMatcher(SiteRepository siteRepository, ReadModelQueries readModelQueries) {
        this.siteRepository = siteRepository;
        this.readModelQueries = readModelQueries;
    }

    /** Whether the seller is authorised for these products; empty for one that is known only as a shop in a street. */
    Optional<AlertFinding.Reason> reason(SellerInspection visit, List<ProductId> products, long now) {
        Optional<Address> listing = Address.read(visit.seller());
        String name = SpellingNormaliser.fold(visit.seller());
        List<Site> shops = siteRepository.onlineShops().stream()
                .filter(shop -> SpellingNormaliser.fold(shop.name()).equals(name)
                        || Address.read(shop.link())
                                .flatMap(address -> listing.filter(address::includes))
                                .isPresent())
                .toList();
        boolean online = listing.isPresent() || (visit.bought() && visit.place().isEmpty());
        return shops.stream()
                .filter(shop -> isAuthorised(shop, products, now))
                .findFirst()
                .map(shop -> new AlertFinding.Reason("seller-authorised", shop.name()))
                .or(() -> shops.stream()
                        .findFirst()
                        .map(shop -> new AlertFinding.Reason("seller-unauthorised", shop.name())))
                .or(() -> Optional.of(new AlertFinding.Reason("seller-unlisted", ""))
                        .filter(any -> online));
    }

    private boolean isAuthorised(Site shop, List<ProductId> products, long now) {
        if (shop.closed() || shop.party().isEmpty()) {
            return !shop.closed();
        }
        List<CertifiedAuthorisation> selling = readModelQueries.authorisationsOf(shop.party()).stream()
                .filter(one -> one.allows("sell", now))
                .toList();
        return !selling.isEmpty()
                && products.stream().allMatch(product -> selling.stream().anyMatch(one -> one.covers(product)));
    }
}
