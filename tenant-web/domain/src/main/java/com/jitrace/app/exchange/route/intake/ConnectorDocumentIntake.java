package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteException;
import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.IntegrationRouteJson;
import com.jitrace.app.exchange.route.RouteDocument;
import com.jitrace.app.exchange.route.RouteDocumentResult;
import com.jitrace.app.exchange.route.RouteReceipt;
import com.jitrace.app.exchange.route.RouteReceiptService;
import com.jitrace.app.exchange.route.order.ShopOrderIntake;
import com.jitrace.app.exchange.route.order.ShopOrderJson;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.spi.connector.TradeDocument;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Takes the deliveries and orders that a connector has read. One that comes again is known by its id. */
@ApplicationScoped
public class ConnectorDocumentIntake {
    private static final int CHARACTERS_MAX = 1_000_000;
    private static final int ID_CHARACTERS_MAX = 200;

    private final RouteReceiptService routeReceiptService;
    private final ImportedDeliveryShipmentRecorder importedDeliveryShipmentRecorder;
    private final ShopOrderIntake shopOrderIntake;

    @Inject
    ConnectorDocumentIntake(
            RouteReceiptService routeReceiptService,
            ImportedDeliveryShipmentRecorder importedDeliveryShipmentRecorder,
            ShopOrderIntake shopOrderIntake) {
        this.routeReceiptService = routeReceiptService;
        this.importedDeliveryShipmentRecorder = importedDeliveryShipmentRecorder;
        this.shopOrderIntake = shopOrderIntake;
    }

    /** @param arrival a failed document is tried again only if this or its content has changed */
    public RouteReceipt take(IntegrationRoute route, TradeDocument read, String arrival) {
        TradeDocument kept = read instanceof TradeDocument.Order order ? ShopOrderIntake.withRegionOnly(order) : read;
        RouteDocument document = describe(route, kept, arrival);
        return document.content().isEmpty()
                ? routeReceiptService.issue(route, document, RouteDocumentResult.failed(tooLarge()))
                : answer(route, document, kept);
    }

    /** Keeps an order for the next run of a route that cannot work now. */
    public RouteReceipt queue(OrganisationId organisation, IntegrationRoute route, TradeDocument.Order read) {
        TradeDocument.Order kept = ShopOrderIntake.withRegionOnly(read);
        RouteDocument document = describe(route, kept, "");
        if (document.content().isEmpty()) {
            throw new IntegrationRouteException(tooLarge());
        }
        return shopOrderIntake.queue(organisation, route, document, kept);
    }

    /** Without its content if it is too large. */
    private static RouteDocument describe(IntegrationRoute route, TradeDocument kept, String arrival) {
        String content = switch (kept) {
            case TradeDocument.Order order -> ShopOrderJson.write(order);
            case TradeDocument.Delivery delivery -> IntegrationRouteJson.write(DeliveryJson.of(delivery));
        };
        return new RouteDocument(
                route.receiptId((kept instanceof TradeDocument.Order ? "order/" : "delivery/") + kept.id()),
                kept.number(),
                SecretTokens.sha256(arrival + content),
                content.length() > CHARACTERS_MAX || kept.id().length() > ID_CHARACTERS_MAX ? "" : content);
    }

    private static IntegrationRouteFault tooLarge() {
        return IntegrationRouteFault.of("routes.document-too-large", CHARACTERS_MAX, ID_CHARACTERS_MAX);
    }

    /** Tries some of the documents that are queued; false if there were none. */
    public boolean retryQueued(IntegrationRoute route) {
        List<RouteReceipt> queued = routeReceiptService.inState(route, RouteDocumentResult.State.QUEUED).stream()
                .filter(receipt -> !receipt.document().isFile())
                .toList();
        queued.forEach(receipt -> answer(route, receipt.document(), stored(receipt)));
        return !queued.isEmpty();
    }

    private RouteReceipt answer(IntegrationRoute route, RouteDocument document, TradeDocument read) {
        Optional<RouteReceipt> earlier =
                routeReceiptService.find(document.id()).filter(receipt -> receipt.answers(document));
        return switch (read) {
            case TradeDocument.Order order ->
                earlier.filter(receipt -> receipt.document().content().equals(document.content()))
                        .orElseGet(() -> shopOrderIntake.take(route, document, order));
            case TradeDocument.Delivery delivery ->
                earlier.map(receipt -> isSame(receipt, delivery) ? receipt : changed(route, document))
                        .orElseGet(() -> importedDeliveryShipmentRecorder.ship(route, document, delivery));
        };
    }

    private static boolean isSame(RouteReceipt receipt, TradeDocument.Delivery again) {
        return stored(receipt) instanceof TradeDocument.Delivery first
                && Set.copyOf(first.goods()).equals(Set.copyOf(again.goods()))
                && (first.customer().equals(again.customer())
                        || first.customer().stream()
                                .anyMatch(name ->
                                        !name.isBlank() && again.customer().contains(name)));
    }

    private RouteReceipt changed(IntegrationRoute route, RouteDocument document) {
        return routeReceiptService.issue(
                route,
                new RouteDocument(route.receiptId("changed/" + document.id()), document.name(), document.arrival(), ""),
                RouteDocumentResult.failed(IntegrationRouteFault.of("routes.delivery-changed")));
    }

    private static TradeDocument stored(RouteReceipt receipt) {
        String json = receipt.document().content();
        return JsonFactory.read(json).containsKey("destination")
                ? ShopOrderJson.read(json)
                : IntegrationRouteJson.read(json, DeliveryJson.class).delivery();
    }
}
