package com.jitrace.app.exchange.route.order;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteException;
import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.IntegrationRouteRepository;
import com.jitrace.app.exchange.route.RouteDocument;
import com.jitrace.app.exchange.route.RouteDocumentResult;
import com.jitrace.app.exchange.route.RouteReceiptService;
import com.jitrace.app.exchange.route.RouteRetrySchedule;
import com.jitrace.app.exchange.route.goods.SubmissionResultReader;
import com.jitrace.app.exchange.route.transport.RouteHttpClient;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.spi.connector.ShopConnector;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Gives the shop the buyer's links once the sale is final. Each order has its own retries, so one that the shop refuses holds up no other. */
@ApplicationScoped
public class BuyerLinkSender {
    private static final int ORDERS_PER_RUN_MAX = 8;

    private final UnitOfWork unitOfWork;
    private final SubmissionResultReader submissionResultReader;
    private final RouteHttpClient routeHttpClient;
    private final RouteReceiptService routeReceiptService;
    private final IntegrationRouteRepository integrationRouteRepository;
    private final ShopOrderRepository shopOrderRepository;

    @Inject
    BuyerLinkSender(
            UnitOfWork unitOfWork,
            SubmissionResultReader submissionResultReader,
            RouteHttpClient routeHttpClient,
            RouteReceiptService routeReceiptService,
            IntegrationRouteRepository integrationRouteRepository,
            ShopOrderRepository shopOrderRepository) {
        this.unitOfWork = unitOfWork;
        this.submissionResultReader = submissionResultReader;
        this.routeHttpClient = routeHttpClient;
        this.routeReceiptService = routeReceiptService;
        this.integrationRouteRepository = integrationRouteRepository;
        this.shopOrderRepository = shopOrderRepository;
    }

    /** Returns when it has work again, in milliseconds since 1970. */
    public long run(IntegrationRoute route) {
        boolean waits = false;
        for (ShopOrderEntity due : unitOfWork.inTransaction(() -> shopOrderRepository.dueForLinks(
                route.id(), Instant.ofEpochMilli(unitOfWork.now()), ORDERS_PER_RUN_MAX))) {
            ShopOrder order = due.snapshot();
            Optional<List<IntegrationRouteFault>> refusals = submissionResultReader.decided(order.submissions());
            if (refusals.isEmpty()) {
                waits = true;
            } else if (refusals.get().isEmpty()) {
                send(route, order);
            } else {
                store(route, order, ShopOrder.State.OPEN, refusals.get());
            }
        }
        return waits
                ? RouteRetrySchedule.soon(unitOfWork.now())
                : unitOfWork
                        .inTransaction(() -> shopOrderRepository.nextDueAt(route.id()))
                        .map(Instant::toEpochMilli)
                        .orElse(Long.MAX_VALUE);
    }

    private void send(IntegrationRoute route, ShopOrder order) {
        try {
            routeHttpClient.converse(
                    route,
                    ShopConnector.class,
                    (shop, settings) -> shop.sendLinks(order.shopId(), order.links(), settings)
                            .map(answer -> true));
            store(route, order, ShopOrder.State.LINKED, List.of());
        } catch (IntegrationRouteException e) {
            store(route, order, ShopOrder.State.SOLD, List.of(e.fault()));
        }
    }

    /** A receipt shows a fault that lasts, and its end, because that is where the administrators are sent. */
    private void store(
            IntegrationRoute route, ShopOrder order, ShopOrder.State state, List<IntegrationRouteFault> faults) {
        boolean failed = state == ShopOrder.State.OPEN
                || (state == ShopOrder.State.SOLD && order.failures() + 1 == RouteRetrySchedule.FAILURES_REPORTED_AT);
        String id = route.receiptId("sale/" + order.id());
        boolean mended =
                state == ShopOrder.State.LINKED && routeReceiptService.find(id).isPresent();
        unitOfWork.inTransaction(() -> {
            integrationRouteRepository.lock(route.id());

            shopOrderRepository.lock(order.id()).ifPresent(stored -> {
                switch (state) {
                    case OPEN -> stored.reopen(faults);
                    case LINKED -> stored.noteLinksSent();
                    default ->
                        stored.postponeLinks(
                                faults,
                                Instant.ofEpochMilli(
                                        RouteRetrySchedule.AFTER_FAILURE.retryAt(unitOfWork.now(), order.failures())));
                }
            });
            if (failed || mended) {
                routeReceiptService.replace(
                        route,
                        new RouteDocument(id, order.number(), id, ""),
                        RouteDocumentResult.of(
                                failed ? RouteDocumentResult.State.FAILED : RouteDocumentResult.State.SENT,
                                order.links().size(),
                                faults));
            }
            return true;
        });
    }
}
