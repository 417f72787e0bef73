package com.jitrace.demo;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.code.CodeOrderService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.assembly.AssemblyService;
import com.jitrace.app.supply.link.SupplyShipment;
import com.jitrace.app.supply.link.SupplyShipmentListService;
import com.jitrace.app.supply.quality.DefectAndRemedyText;
import com.jitrace.app.supply.quality.FaultSeverity;
import com.jitrace.app.supply.quality.QualityNoticeService;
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

    private final CodeOrderService codeOrderService;
    private final MovementService movementService;
    private final AssemblyService assemblyService;
    private final QualityNoticeService qualityNoticeService;
    private final SupplyShipmentListService supplyShipmentListService;

    @Inject
    DemoTierGoods(
            CodeOrderService codeOrderService,
            MovementService movementService,
            AssemblyService assemblyService,
            QualityNoticeService qualityNoticeService,
            SupplyShipmentListService supplyShipmentListService) {
        this.supplyShipmentListService = supplyShipmentListService;
        this.qualityNoticeService = qualityNoticeService;
        this.codeOrderService = codeOrderService;
        this.movementService = movementService;
        this.assemblyService = assemblyService;
    }

    /** Returns their batch. */
    BatchRef release(OrganisationId brand, Product product, DemoGoodsJourney.ChainWait done) {
        BatchRef ref = DemoGoodsJourney.order(codeOrderService, brand, product.id(), ITEMS, done);
        DemoGoodsJourney.move(
                brand,
                movementService.record(new ReleaseGoodsCommand(
                        new GoodsSelection.Range(ref, 0, 1), lot(product, ref, 1), Optional.of(WORKS))),
                done);
        DemoGoodsJourney.move(
                brand,
                movementService.record(new ReleaseGoodsCommand(
                        new GoodsSelection.Range(ref, 2, ITEMS - 1), lot(product, ref, 2), Optional.of(WORKS))),
                done);
        return ref;
    }

    RecordingResult supply(List<String> codes, PartyId customerParty) {
        return movementService.record(new ShipGoodsCommand(
                new GoodsSelection.Codes(codes.subList(0, SUPPLIED)), customerParty, Optional.of(WORKS)));
    }

    boolean hasShipped() {
        return supplyShipmentListService.list(0).getFirst().shipment().getStage() == SupplyShipment.SupplyStage.SHIPPED;
    }

    void receive(OrganisationId brand, List<String> parts, DemoGoodsJourney.ChainWait done) {
        ReceiveGoodsCommand receipt =
                new ReceiveGoodsCommand(new GoodsSelection.Codes(parts.subList(0, SUPPLIED)), Optional.of(WORKS));

        DemoGoodsJourney.move(brand, movementService.record(receipt), done);
    }

    void buildIn(OrganisationId brand, List<String> parts, List<String> items, DemoGoodsJourney.ChainWait done) {
        IntStream.range(0, parts.size())
                .mapToObj(at -> assemblyService.assemble(
                        new AssemblyService.Scanned(items.get(at), List.of(parts.get(at)), List.of()),
                        true,
                        Optional.of(WORKS)))
                .toList()
                .forEach(recorded -> DemoGoodsJourney.move(brand, recorded, done));
    }

    RecordingResult sell(List<String> codes) {
        return movementService.record(new SellGoodsCommand(new GoodsSelection.Codes(codes), WORKS));
    }

    QualityNoticeService.Given reportFirstLot(DemoTier tier) {
        QualityNoticeService.Outcome outcome = qualityNoticeService.give(
                lot(tier.product(), tier.batch(), 1),
                new DefectAndRemedyText(
                        "Cells of this lot can overheat while charging.", "Stop using them.", FaultSeverity.CRITICAL));
        if (outcome instanceof QualityNoticeService.Given given) {
            return given;
        }
        throw new IllegalStateException("the demo's notice was not given: " + outcome);
    }

    /**
     * Each tier has labels of its own, because a customer knows its supplier's too. So has each batch, because a start that was interrupted
     * may have left a lot on hold.
     */
    private static String lot(Product product, BatchRef batch, int number) {
        return product.name().substring(0, 3).toUpperCase(Locale.ROOT) + "-10" + number + "-" + batch;
    }
}
