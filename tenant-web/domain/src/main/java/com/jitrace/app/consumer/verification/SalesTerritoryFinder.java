package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.scananalysis.ItemExpectedLocation;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.governance.territory.PartnerTerritory;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.sync.readmodel.AuthorisationIndex;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.MovementOnBehalfDetector;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds where an item of one product may be offered. Goods fit their holder's territory of the day they were shipped, and that of today.
 *
 * @param time of the last certified block, at which authorisations are judged
 */
public record SalesTerritoryFinder(
        PartyId brandParty,
        ProductId productId,
        Optional<ProductData> sheet,
        AuthorisationIndex authorisations,
        long time) {
    /** Without a receipt or a confirmed delivery, goods count as delivered so long after they were shipped. */
    static final Duration DELIVERED_AFTER = Duration.ofDays(7);

    /**
     * What the brand's own tables say about the partner that has an item.
     *
     * @param deliveryConfirmedAt when the brand last confirmed that such goods have reached it, or 0
     * @param hidden whether the brand hides the names of territories from consumers
     * @param awaitsShipment whether the item is in the stock of a brand that records its shipments
     */
    public record Holder(
            PartnerTerritory territory, long deliveryConfirmedAt, boolean hidden, boolean awaitsShipment) {}

    public SalesTerritoryFinder(
            PartyId brandParty,
            ProductId productId,
            Optional<ProductData> sheet,
            List<CertifiedAuthorisation> authorisations,
            long time) {
        this(brandParty, productId, sheet, new AuthorisationIndex(authorisations), time);
    }

    /** The party that has the item or is to receive it. */
    static PartyId holderOf(ItemState state) {
        return state.custody().holder();
    }

    boolean isPartner(PartyId party) {
        return !party.isEmpty() && !party.equals(brandParty);
    }

    /** By the authorisations alone. */
    ItemExpectedLocation wayOf(ItemState state, List<DatedJourneyStep> journey, boolean missing, GoodsMarkKind mark) {
        PartnerTerritory territory = PartnerTerritory.of(authorisations.of(holderOf(state)), List.of());
        return wayOf(state, journey, missing, mark, new Holder(territory, 0, false, false));
    }

    ItemExpectedLocation wayOf(
            ItemState state, List<DatedJourneyStep> journey, boolean missing, GoodsMarkKind mark, Holder known) {
        PartyId holder = holderOf(state);
        Optional<DatedJourneyStep> last = IntStream.range(0, journey.size())
                .filter(at -> tellsWhereItIs(journey, at, state))
                .mapToObj(journey::get)
                .reduce((earlier, later) -> later);
        String region = last.map(step -> step.event().region()).orElse("");
        String place = last.flatMap(step -> AdministrativeDivisions.of(region, step.city()))
                .orElse(region);
        if (!isPartner(holder)) {
            return new ItemExpectedLocation(
                    holder,
                    false,
                    new ItemExpectedLocation.LastRecord(region, place, true),
                    new ItemExpectedLocation.Destination(markets(List.of()), cityOf(place), known.hidden()),
                    new ItemExpectedLocation.Shipping(state.unit(), known.awaitsShipment() && !wasReclaimed(journey)),
                    missing,
                    false,
                    mark);
        }
        Optional<ItemJourneyStep> shipment = journey.stream()
                .map(DatedJourneyStep::event)
                .filter(event -> event.act().equals("ship") && event.toParty().equals(holder) && !event.isToItself())
                .reduce((earlier, later) -> later);
        Set<String> whenShipped = shipment.map(event -> known.territory().at(productId, event.happenedAt()))
                .orElse(Set.of());
        Set<String> areas = new HashSet<>(known.territory().present(productId, time));
        areas.addAll(whenShipped);
        boolean byHolder =
                last.filter(step -> step.event().author().equals(holder)).isPresent();
        long shippedAt = shipment.map(ItemJourneyStep::happenedAt).orElse(0L);
        // the chain checks only the region, so a partner could otherwise widen its territory by a receipt
        boolean fits = byHolder
                ? known.territory().hasContainedSince(shippedAt, cityOf(place))
                        || known.territory().hasContainedSince(shippedAt, region)
                : last.isEmpty() || shipment.isEmpty() || !hasLeft(last.get().event(), shipment.get(), state, known);
        String origin = origin(byHolder && fits ? place : "", whenShipped.isEmpty() ? areas : whenShipped);
        return new ItemExpectedLocation(
                holder,
                true,
                new ItemExpectedLocation.LastRecord(region, place, fits),
                new ItemExpectedLocation.Destination(areas, origin, known.hidden()),
                new ItemExpectedLocation.Shipping(
                        shipment.map(event -> event.prior().unit()).orElse(""), false),
                missing,
                authorisations.of(holder).stream().noneMatch(one -> one.lasts(time) && one.from() <= time),
                mark);
    }

    /**
     * Whether a step's place is one of the item's channel. Where a buyer opened it is not, nor is the place of a record that was taken back or of a sale
     * that has been undone: diverted goods would fit there.
     */
    private static boolean tellsWhereItIs(List<DatedJourneyStep> journey, int at, ItemState state) {
        ItemJourneyStep event = journey.get(at).event();
        if (event.region().isEmpty()
                || journey.get(at).aboutSeal().isPresent()
                || event.act().equals("correct")) {
            return false;
        } else if (event.act().equals("sell")) {
            return !state.status().equals(ItemState.RELEASED);
        }
        return at + 1 == journey.size() || !undoes(journey, at + 1);
    }

    private static boolean undoes(List<DatedJourneyStep> journey, int at) {
        return journey.get(at).event().act().equals("correct")
                || (journey.get(at).event().isOrderOfTheBrand()
                        && stepsOnBehalf(journey).isRestoration(at));
    }

    /** Whether the brand has ordered it back with all the stock of an ended partner, which may have sold it long ago. */
    private static boolean wasReclaimed(List<DatedJourneyStep> journey) {
        for (int at = journey.size() - 1; at >= 0; at--) {
            ItemJourneyStep event = journey.get(at).event();
            if (event.act().equals("ship") && (event.isOrderOfTheBrand() || !event.isToItself())) {
                return event.isOrderOfTheBrand() && !stepsOnBehalf(journey).isMeans(at);
            }
        }
        return false;
    }

    private static MovementOnBehalfDetector stepsOnBehalf(List<DatedJourneyStep> journey) {
        return new MovementOnBehalfDetector(
                journey.stream().map(DatedJourneyStep::event).toList());
    }

    /** Whether the goods were delivered after somebody else than their holder recorded a place. */
    private boolean hasLeft(ItemJourneyStep recorded, ItemJourneyStep shipment, ItemState state, Holder known) {
        boolean arrived = state.addressee().isEmpty() || known.deliveryConfirmedAt() >= shipment.blockTime();
        long sent = Math.max(shipment.happenedAt(), recorded.happenedAt());
        return arrived || time - sent >= DELIVERED_AFTER.toMillis();
    }

    /** @param recorded the holder's own last place, or "" */
    private static String origin(String recorded, Set<String> territory) {
        return territory.stream()
                .filter(area -> !area.equals("*") && (recorded.isEmpty() || AreaHierarchy.contains(recorded, area)))
                .sorted()
                .findFirst()
                .map(SalesTerritoryFinder::cityOf)
                .orElse(cityOf(recorded));
    }

    private static String cityOf(String place) {
        return AdministrativeDivisions.city(AreaHierarchy.fromChain(place));
    }

    /** The regions of all sellers and vendors. They are the territory of an item at the brand, because the record does not say to whom it will go. */
    Set<String> markets(List<String> more) {
        Set<String> all = new HashSet<>(authorisations.sellingRegions(productId, time));
        sheet.ifPresent(data -> data.vendors().forEach(vendor -> all.add(vendor.region())));
        all.addAll(more);
        return all;
    }
}
