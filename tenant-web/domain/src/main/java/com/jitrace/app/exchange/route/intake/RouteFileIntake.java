package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.route.ConnectorCaller;
import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteException;
import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.IntegrationRouteKind;
import com.jitrace.app.exchange.route.RouteDocument;
import com.jitrace.app.exchange.route.RouteDocumentResult;
import com.jitrace.app.exchange.route.RouteReceipt;
import com.jitrace.app.exchange.route.RouteReceiptService;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.spi.connector.Connector;
import com.jitrace.spi.connector.FileConnector;
import com.jitrace.spi.connector.HookConnector;
import com.jitrace.spi.connector.TradeDocument;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Takes a file or the body of a hook. A file that comes again, under any name, is known by its bytes. */
@ApplicationScoped
public class RouteFileIntake {
    static final int DOCUMENTS_MAX = 200;
    private static final int MEBIBYTES_MAX = 8;
    private static final int EPCIS_MEBIBYTES_MAX = 32;

    private final RouteReceiptService routeReceiptService;
    private final RouteTableIntake routeTableIntake;
    private final EpcisIntake epcis;
    private final ConnectorCaller connectorCaller;
    private final ConnectorDocumentIntake connectorDocumentIntake;

    @Inject
    RouteFileIntake(
            RouteReceiptService routeReceiptService,
            RouteTableIntake routeTableIntake,
            EpcisIntake epcis,
            ConnectorCaller connectorCaller,
            ConnectorDocumentIntake connectorDocumentIntake) {
        this.routeReceiptService = routeReceiptService;
        this.routeTableIntake = routeTableIntake;
        this.epcis = epcis;
        this.connectorCaller = connectorCaller;
        this.connectorDocumentIntake = connectorDocumentIntake;
    }

    public static int bytesMax(IntegrationRouteKind kind) {
        return (kind.work() == IntegrationRouteKind.Work.EPCIS_IN ? EPCIS_MEBIBYTES_MAX : MEBIBYTES_MAX) << 20;
    }

    /**
     * The receipts of its documents, or one for the file as a whole.
     *
     * @param arrival the same when a run looks at the file again
     */
    public List<RouteReceipt> take(
            IntegrationRoute route, IntegrationRouteKind kind, String name, String arrival, byte[] file) {
        RouteDocument whole = whole(route, name, arrival, file);
        Optional<RouteReceipt> earlier = routeReceiptService.find(whole.id()).filter(receipt -> receipt.answers(whole));
        if (earlier.isPresent()) {
            return List.of(earlier.get());
        }
        if (file.length > bytesMax(kind)) {
            return refuse(route, whole, IntegrationRouteFault.of("routes.file-too-large", bytesMax(kind) >> 20));
        }
        return switch (kind.work()) {
            case TABLES_IN -> List.of(routeTableIntake.take(route, whole, file));
            case EPCIS_IN -> List.of(routeReceiptService.issue(route, whole, epcis.take(route, file)));
            case DELIVERIES, ORDERS ->
                read(
                        route,
                        whole,
                        file.length,
                        FileConnector.class,
                        (connector, settings) -> connector.read(file, settings));
            case TABLES_OUT, EPCIS_OUT -> throw new IllegalArgumentException(route + " takes no files");
        };
    }

    /** The same for a message whose signature its connector has accepted. */
    public List<RouteReceipt> takeSigned(
            IntegrationRoute route, String name, Map<String, String> headers, byte[] body) {
        return read(
                route,
                whole(route, name, "", body),
                body.length,
                HookConnector.class,
                (connector, settings) -> connector.receive(headers, body, settings));
    }

    /** Keeps the orders of a signed message for the next run. Empty if it has other documents, or too many. */
    public Optional<List<RouteReceipt>> queueSigned(
            OrganisationId organisation, IntegrationRoute route, Map<String, String> headers, byte[] body) {
        List<TradeDocument> found = connectorCaller.read(
                route,
                HookConnector.class,
                body.length,
                (connector, settings) -> List.copyOf(connector.receive(headers, body, settings)));
        return found.size() <= DOCUMENTS_MAX && found.stream().allMatch(TradeDocument.Order.class::isInstance)
                ? Optional.of(found.stream()
                        .map(order -> connectorDocumentIntake.queue(organisation, route, (TradeDocument.Order) order))
                        .toList())
                : Optional.empty();
    }

    private static RouteDocument whole(IntegrationRoute route, String name, String arrival, byte[] file) {
        return new RouteDocument(
                route.receiptId(
                        "file/" + route.setting("act") + "/" + Hash.over(file).hex()),
                name,
                SecretTokens.sha256(arrival),
                "");
    }

    private <C extends Connector> List<RouteReceipt> read(
            IntegrationRoute route,
            RouteDocument whole,
            int bytes,
            Class<C> kind,
            BiFunction<C, Map<String, String>, List<TradeDocument>> reading) {
        List<TradeDocument> found;
        try {
            found = connectorCaller.read(
                    route, kind, bytes, (connector, settings) -> List.copyOf(reading.apply(connector, settings)));
        } catch (IntegrationRouteException e) {
            return refuse(route, whole, e.fault());
        }
        return found.size() > DOCUMENTS_MAX
                ? refuse(route, whole, IntegrationRouteFault.of("routes.too-many-documents", DOCUMENTS_MAX))
                : found.stream()
                        .map(document -> connectorDocumentIntake.take(route, document, whole.arrival()))
                        .toList();
    }

    private List<RouteReceipt> refuse(IntegrationRoute route, RouteDocument whole, IntegrationRouteFault why) {
        return List.of(routeReceiptService.issue(route, whole, RouteDocumentResult.failed(why)));
    }
}
