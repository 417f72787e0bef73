package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.CheckHistory;
import com.jitrace.app.consumer.scananalysis.CheckedItem;
import com.jitrace.app.consumer.scananalysis.ItemExpectedLocation;
import com.jitrace.app.consumer.unsealing.SealStatus;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.supply.assembly.PublicPartView;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.sync.readmodel.ItemState;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the record says of an item, before it is compared with the consumer's place.
 *
 * @param state of the item in the read model
 * @param lot its label, or ""
 * @param retired whether every licence of the brand has ended
 * @param inside the parts that the brand shows to everyone
 * @param held whether the item is on hold or awaits its final check, or a part in it that is not shown is held or recalled
 * @param way who has the item and where it may be offered
 * @param markets the regions and countries in which the brand has sites, or has the product sold by anybody
 * @param history how often and from where the code was checked
 * @param doubted whether a medium or strong alert about the code is open
 * @param builtInto the name of the product around a part, or ""
 * @param supplied whether its sale was to a manufacturer; it then travels like a built-in part
 */
record VerdictItemFacts(
        ItemState state,
        String lot,
        boolean retired,
        Optional<ProductData> sheet,
        List<DatedJourneyStep> journey,
        List<PublicPartView> inside,
        boolean held,
        Optional<Verdict.Sale> sale,
        Optional<RecallInForce> recall,
        ItemExpectedLocation way,
        Set<String> markets,
        CheckHistory history,
        boolean doubted,
        String builtInto,
        boolean supplied,
        ExpectedLabelContent label,
        RecordFreshness record,
        SealStatus seal) {
    String status() {
        return state.status();
    }

    Optional<ItemOwnership> owner() {
        return ItemOwnership.of(journey.stream().map(DatedJourneyStep::event).toList());
    }

    boolean isStolen() {
        return owner().filter(ItemOwnership::stolen).isPresent();
    }

    /** Whether one of the shown parts is in this condition. */
    boolean isInside(PublicPartView.Condition condition) {
        return inside.stream().anyMatch(part -> part.condition() == condition);
    }

    /** Region of the sale or, before a sale, of the last entry with a region; or "". */
    String lastRegion() {
        return sale.map(Verdict.Sale::region).orElse(way.lastRegion());
    }

    /** The same down to its division, if the city is a known one. */
    String lastPlace() {
        return sale.map(Verdict.Sale::area).orElseGet(() -> AreaHierarchy.fromChain(way.lastPlace()));
    }

    /** Whether goods can reach this ISO 3166-2 region from the item's channel in ordinary ways: it is in the same country, or one of the brand's markets. */
    boolean isWithinReach(String region) {
        return way.isInCountryOf(region) || AreaHierarchy.overlap(markets, region);
    }

    /** Whether the place is in one of the brand's markets, or in the country in which the item was last recorded. */
    boolean isAtHome(String place) {
        return AreaHierarchy.overlap(markets, place)
                || AreaHierarchy.contains(AreaHierarchy.country(way.lastRegion()), place);
    }

    int checksSinceSale() {
        return history.checksSince(saleLeaf());
    }

    /** The log index of the entry by which the item became sold; 0 when it is not sold. */
    long saleLeaf() {
        return supplied || !status().equals(ItemState.SOLD)
                ? 0
                : journey.stream()
                        .map(DatedJourneyStep::event)
                        .filter(event -> !event.prior().status().equals(ItemState.SOLD))
                        .mapToLong(ItemJourneyStep::leafIndex)
                        .max()
                        .orElse(0);
    }

    CheckedItem checked(IssuedItem item) {
        return new CheckedItem(
                item.brand(),
                item.ref(),
                item.index(),
                item.productId(),
                lot,
                supplied ? ItemState.CONSUMED : status(),
                saleLeaf(),
                way);
    }

    ItemStanding standing() {
        return new ItemStanding(
                status(),
                lot,
                history.checks(),
                history.regions().size(),
                history.firstCheck(),
                checksSinceSale(),
                seal);
    }
}
