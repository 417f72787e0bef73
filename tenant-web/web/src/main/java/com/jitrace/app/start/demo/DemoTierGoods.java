package com.jitrace.app.start.demo;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.code.OrderingCodes;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.ReceiveGoods;
import com.jitrace.app.goods.movement.command.ReleaseGoods;
import com.jitrace.app.goods.movement.command.SellGoods;
import com.jitrace.app.goods.movement.command.ShipGoods;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.assembly.AssemblingItems;
import com.jitrace.app.supply.link.ListingSupplies;
import com.jitrace.app.supply.link.SupplyShipment;
import com.jitrace.app.supply.quality.FaultDescription;
import com.jitrace.app.supply.quality.GivingNotices;
import com.jitrace.app.supply.quality.Severity;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Makes, supplies and builds in the goods of the demo's tiers, for the signed-in administrator. */
@ApplicationScoped
class DemoTierGoods {

    private static final int ITEMS = 6;
    static final int SUPPLIED = 4;
    private static final PlaceInput WORKS = new PlaceInput("DE-SN", "Dresden");

    private final OrderingCodes ordering;
    private final RecordingMovements movements;
    private final AssemblingItems assembling;
    private final GivingNotices notices;
    private final ListingSupplies supplies;

    @Inject
    DemoTierGoods(
            OrderingCodes ordering,
            RecordingMovements movements,
            AssemblingItems assembling,
            GivingNotices notices,
            ListingSupplies supplies) {
        this.supplies = supplies;
        this.notices = notices;
        this.ordering = ordering;
        this.movements = movements;
        this.assembling = assembling;
    }

    /** Returns their batch. */
    String release(OrganisationId brand, Product product, DemoJourney.ChainWait done) {
        String ref = DemoJourney.order(ordering, brand, product.id(), ITEMS, done);
        DemoJourney.move(
                brand,
                movements.record(new ReleaseGoods(new Selection.Range(ref, 0, 1), lot(product, 1), Optional.of(WORKS))),
                done);
        DemoJourney.move(
                brand,
                movements.record(
                        new ReleaseGoods(new Selection.Range(ref, 2, ITEMS - 1), lot(product, 2), Optional.of(WORKS))),
                done);
        return ref;
    }

    Recorded supply(List<String> codes, String customerParty) {
        return movements.record(
                new ShipGoods(new Selection.Codes(codes.subList(0, SUPPLIED)), customerParty, Optional.of(WORKS)));
    }

    boolean hasShipped() {
        return supplies.list(0).getFirst().shipment().stage() == SupplyShipment.SupplyStage.SHIPPED;
    }

    void receive(OrganisationId brand, List<String> parts, DemoJourney.ChainWait done) {
        ReceiveGoods receipt = new ReceiveGoods(new Selection.Codes(parts.subList(0, SUPPLIED)), Optional.of(WORKS));

        DemoJourney.move(brand, movements.record(receipt), done);
    }

    void buildIn(OrganisationId brand, List<String> parts, List<String> items, DemoJourney.ChainWait done) {
        IntStream.range(0, parts.size())
                .mapToObj(at -> assembling.assemble(
                        new AssemblingItems.Scanned(items.get(at), List.of(parts.get(at)), List.of()),
                        true,
                        Optional.of(WORKS)))
                .toList()
                .forEach(recorded -> DemoJourney.move(brand, recorded, done));
    }

    Recorded sell(List<String> codes) {
        return movements.record(new SellGoods(new Selection.Codes(codes), WORKS));
    }

    GivingNotices.Given reportFirstLot(Product product) {
        GivingNotices.Outcome outcome = notices.give(
                lot(product, 1),
                new FaultDescription(
                        "Cells of this lot can overheat while charging.", "Stop using them.", Severity.CRITICAL));
        if (outcome instanceof GivingNotices.Given given) {
            return given;
        }
        throw new IllegalStateException("the demo's notice was not given: " + outcome);
    }

    /** Each tier has labels of its own, because a customer knows its supplier's too. */
    private static String lot(Product product, int number) {
        return product.name().substring(0, 3).toUpperCase(Locale.ROOT) + "-10" + number;
    }
}
