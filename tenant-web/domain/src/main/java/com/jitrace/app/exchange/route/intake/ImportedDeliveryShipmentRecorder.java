package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.RouteDocument;
import com.jitrace.app.exchange.route.RouteDocumentResult;
import com.jitrace.app.exchange.route.RouteReceipt;
import com.jitrace.app.exchange.route.RouteReceiptService;
import com.jitrace.app.exchange.route.goods.GoodsByCodeLookup;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.ValidatedSteps;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.spi.connector.TradeDocument;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Records a delivery as a shipment, whole or not at all, in one transaction with its receipt. */
@ApplicationScoped
class ImportedDeliveryShipmentRecorder {
    private final GoodsByCodeLookup goodsByCodeLookup;
    private final DeliveryCustomerFinder deliveryCustomerFinder;
    private final MovementService movementService;
    private final RouteReceiptService routeReceiptService;
    private final DeliveryLabelFinder deliveryLabelFinder;

    @Inject
    ImportedDeliveryShipmentRecorder(
            GoodsByCodeLookup goodsByCodeLookup,
            DeliveryCustomerFinder deliveryCustomerFinder,
            MovementService movementService,
            RouteReceiptService routeReceiptService,
            DeliveryLabelFinder deliveryLabelFinder) {
        this.deliveryLabelFinder = deliveryLabelFinder;
        this.goodsByCodeLookup = goodsByCodeLookup;
        this.deliveryCustomerFinder = deliveryCustomerFinder;
        this.movementService = movementService;
        this.routeReceiptService = routeReceiptService;
    }

    RouteReceipt ship(IntegrationRoute route, RouteDocument document, TradeDocument.Delivery delivery) {
        DeliveryLabelFinder.Contents contents = deliveryLabelFinder.of(delivery);
        List<String> meant = contents.labels();
        if (meant.isEmpty()) {
            return routeReceiptService.issue(
                    route, document, RouteDocumentResult.of(RouteDocumentResult.State.SKIPPED, 0, contents.leftOut()));
        }
        if (meant.size() > GoodsSelection.Codes.CODES_MAX) {
            return routeReceiptService.issue(
                    route,
                    document,
                    RouteDocumentResult.failed(
                            IntegrationRouteFault.of("routes.too-many-goods", GoodsSelection.Codes.CODES_MAX)));
        }
        GoodsByCodeLookup.FoundLabels goods = goodsByCodeLookup.find(meant);
        Map<OrganisationId, PartyId> receivers = goods.found().stream()
                .map(GoodsByCodeLookup.FoundLabel::brand)
                .distinct()
                .collect(Collectors.toMap(
                        brand -> brand,
                        brand -> deliveryCustomerFinder
                                .party(route, delivery.customer(), brand)
                                .orElse(PartyId.NONE)));
        List<IntegrationRouteFault> faults = new ArrayList<>(goods.faults());
        int items = goods.found().stream()
                .mapToInt(GoodsByCodeLookup.FoundLabel::items)
                .sum();
        if (faults.isEmpty() && contents.pieces() > 0 && contents.pieces() != items) {
            faults.add(IntegrationRouteFault.of("routes.pieces", contents.pieces(), items));
        }
        if (receivers.containsValue(PartyId.NONE)) {
            faults.addFirst(IntegrationRouteFault.of("routes.no-partner")
                    .about(String.join(" / ", new LinkedHashSet<>(delivery.customer()))));
        }
        return faults.isEmpty()
                ? record(route, document, delivery, goods, receivers, contents.leftOut())
                : routeReceiptService.issue(route, document, RouteDocumentResult.failed(faults));
    }

    private RouteReceipt record(
            IntegrationRoute route,
            RouteDocument document,
            TradeDocument.Delivery delivery,
            GoodsByCodeLookup.FoundLabels goods,
            Map<OrganisationId, PartyId> receivers,
            List<IntegrationRouteFault> leftOut) {
        Optional<PlaceInput> where =
                AreaHierarchy.readForChain(route.setting("region")).flatMap(region -> PlaceInput.read(region, ""));
        DespatchAdvice advice = DespatchAdvice.of(delivery.order(), delivery.number());
        ValidatedSteps checked = movementService.check(goods.rows((row, label) -> new MovementStep(
                row,
                new MovementAction.Ship(Objects.requireNonNull(receivers.get(label.brand())), advice),
                label.named(),
                where,
                Optional.empty(),
                delivery.values())));
        if (!checked.refusals().isEmpty()) {
            return routeReceiptService.issue(
                    route, document, RouteDocumentResult.failed(goodsByCodeLookup.faults(goods, checked)));
        }
        return movementService.record(
                checked, write -> routeReceiptService.issue(route, document, () -> outcome(write.get(), leftOut)));
    }

    private static RouteDocumentResult outcome(RecordingResult recorded, List<IntegrationRouteFault> leftOut) {
        return switch (recorded) {
            case RecordingResult.Waiting waiting ->
                new RouteDocumentResult(
                        RouteDocumentResult.State.PENDING,
                        waiting.items(),
                        waiting.outboxIds(),
                        "",
                        IntegrationRouteFault.withFindings(leftOut, waiting.findings()));
            case RecordingResult.NotRecorded not -> RouteDocumentResult.failed(GoodsByCodeLookup.faults(not));
        };
    }
}
