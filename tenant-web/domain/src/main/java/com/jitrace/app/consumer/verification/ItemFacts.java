package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.History;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.supply.assembly.ShownPart;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.Owner;
import java.util.List;
import java.util.Optional;

/**
 * What the record says of an item, before it is compared with the consumer's place.
 *
 * @param state of the item in the read model
 * @param lot its label, or ""
 * @param retired whether every licence of the brand has ended
 * @param inside the parts that the brand shows to everyone
 * @param sellers valid authorisations to sell the product
 * @param history how often and from where the code was checked
 */
record ItemFacts(
        ItemState state,
        String lot,
        boolean retired,
        Optional<ProductData> sheet,
        List<Verdict.Step> journey,
        List<ShownPart> inside,
        Optional<Verdict.Sale> sale,
        Optional<Verdict.Recall> recall,
        List<CertifiedAuthorisation> sellers,
        History history,
        Verdict.Record record) {
    String status() {
        return state.status();
    }

    Optional<Owner> owner() {
        return Owner.of(journey.stream().map(Verdict.Step::event).toList());
    }

    boolean isStolen() {
        return owner().filter(Owner::stolen).isPresent();
    }

    /** Whether one of the shown parts is in this condition. */
    boolean isInside(ShownPart.Condition condition) {
        return inside.stream().anyMatch(part -> part.condition() == condition);
    }

    /** Region of the sale or, before a sale, of the last entry with a region; or "". */
    String lastRegion() {
        return sale.map(Verdict.Sale::region)
                .orElseGet(() -> journey.stream()
                        .map(step -> step.event().region())
                        .filter(region -> !region.isEmpty())
                        .reduce("", (earlier, later) -> later));
    }

    /** Whether a seller is authorised for this region, or the brand names a vendor there in the product data. */
    boolean isMarket(String region) {
        return sellers.stream().anyMatch(auth -> auth.coversRegion(region))
                || vendors().stream().anyMatch(vendor -> vendor.region().equals(region));
    }

    /** Whether the record has any place for the item. */
    boolean saysWhere() {
        return !lastRegion().isEmpty() || !sellers.isEmpty() || !vendors().isEmpty();
    }

    private List<ProductData.Vendor> vendors() {
        return sheet.map(ProductData::vendors).orElse(List.of());
    }

    Verdict.Standing standing() {
        return new Verdict.Standing(status(), lot, history.checks(), history.regions(), history.firstMonth());
    }
}
