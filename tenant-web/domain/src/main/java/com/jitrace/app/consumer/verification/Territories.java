package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.ItemWay;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.mark.GoodsMark;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds where an item of one product may be offered.
 *
 * @param productId or "" for any
 * @param authorisations all that the brand's read model has
 * @param time of the last certified block, at which they are judged
 */
public record Territories(
        String brandParty,
        String productId,
        Optional<ProductData> sheet,
        List<CertifiedAuthorisation> authorisations,
        long time) {
    ItemWay wayOf(ItemState state, List<Verdict.Step> journey, boolean missing, GoodsMark mark) {
        String holder = state.addressee().isEmpty() ? state.custodian() : state.addressee();
        boolean withPartner = !holder.isEmpty() && !holder.equals(brandParty);
        String lastRegion = journey.stream()
                .map(step -> step.event().region())
                .filter(region -> !region.isEmpty())
                .reduce("", (earlier, later) -> later);
        Set<String> territory = withPartner ? ofPartner(holder) : markets(List.of());
        boolean ended =
                withPartner && inForce().noneMatch(auth -> auth.toParty().equals(holder));
        return new ItemWay(holder, withPartner, lastRegion, territory, missing, ended, mark);
    }

    /** Where the partner may sell; for a wholesaler or carrier that may not sell, where it may handle goods. An ended partner keeps what it had. */
    public Set<String> ofPartner(String party) {
        Predicate<CertifiedAuthorisation> fits =
                auth -> auth.toParty().equals(party) && (productId.isEmpty() || auth.covers(productId));
        List<CertifiedAuthorisation> own = (inForce().anyMatch(fits) ? inForce() : authorisations.stream())
                .filter(fits)
                .toList();
        Set<String> selling = regions(own.stream().filter(auth -> auth.acts().contains("sell")));
        return selling.isEmpty() ? regions(own.stream()) : selling;
    }

    /** The regions of all sellers and vendors. They are the territory of an item at the brand, because the record does not say to whom it will go. */
    Set<String> markets(List<String> more) {
        Set<String> all =
                new HashSet<>(regions(inForce().filter(auth -> auth.allows("sell", time) && auth.covers(productId))));
        sheet.ifPresent(data -> data.vendors().forEach(vendor -> all.add(vendor.region())));
        all.addAll(more);
        return all;
    }

    private Stream<CertifiedAuthorisation> inForce() {
        return authorisations.stream().filter(auth -> !auth.revoked() && auth.from() <= time && time <= auth.until());
    }

    private static Set<String> regions(Stream<CertifiedAuthorisation> some) {
        return some.flatMap(auth -> auth.regions().stream()).collect(Collectors.toSet());
    }
}
