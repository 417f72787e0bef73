package com.jitrace.app.exchange.route.order;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.IntegrationRouteRepository;
import com.jitrace.app.exchange.route.RouteDocument;
import com.jitrace.app.exchange.route.RouteDocumentResult;
import com.jitrace.app.exchange.route.RouteReceipt;
import com.jitrace.app.exchange.route.RouteReceiptService;
import com.jitrace.app.exchange.route.SkuBundleComponent;
import com.jitrace.app.exchange.route.goods.ProductLookup;
import com.jitrace.app.geo.Cities;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.spi.connector.TradeDocument;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts a shop's orders on the packing list, and follows their changes until they are packed. */
@ApplicationScoped
public class ShopOrderIntake {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final ProductLookup productLookup;
    private final RouteReceiptService routeReceiptService;
    private final IntegrationRouteRepository integrationRouteRepository;
    private final ShopOrderRepository shopOrderRepository;

    @Inject
    ShopOrderIntake(
            UnitOfWork unitOfWork,
            Databases databases,
            ProductLookup productLookup,
            RouteReceiptService routeReceiptService,
            IntegrationRouteRepository integrationRouteRepository,
            ShopOrderRepository shopOrderRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.productLookup = productLookup;
        this.routeReceiptService = routeReceiptService;
        this.integrationRouteRepository = integrationRouteRepository;
        this.shopOrderRepository = shopOrderRepository;
    }

    /** The order with the code of its region, or "", in place of province and city. */
    public static TradeDocument.Order withRegionOnly(TradeDocument.Order order) {
        TradeDocument.Destination to = order.destination();
        String country = to.country().toUpperCase(Locale.ROOT);
        String region = Stream.of(
                        List.of(to.province(), country + "-" + to.province()),
                        Regions.named(to.province()),
                        Cities.called(to.city()).stream()
                                .map(Cities.City::region)
                                .toList())
                .map(codes -> codes.stream()
                        .filter(code -> code.startsWith(country + "-") && Regions.known(code))
                        .distinct()
                        .toList())
                .filter(codes -> codes.size() == 1)
                .map(List::getFirst)
                .findFirst()
                .orElse("");
        return new TradeDocument.Order(
                order.id(),
                order.number(),
                new TradeDocument.Destination(country, region, ""),
                order.lines(),
                order.cancelled(),
                order.closed(),
                order.changedAt());
    }

    /** @param order {@linkplain #withRegionOnly with its region only} */
    public RouteReceipt take(IntegrationRoute route, RouteDocument document, TradeDocument.Order order) {
        Map<String, ShopOrder.OrderedProduct> byGtin = new TreeMap<>();
        List<IntegrationRouteFault> leftOut = new ArrayList<>();
        for (TradeDocument.OrderLine line : order.lines()) {
            if (line.quantity() > 0) {
                products(route, line)
                        .forEach(found -> found.ifPresentOrElse(
                                one -> byGtin.merge(one.gtin(), one, ShopOrderIntake::sum),
                                () -> leftOut.add(IntegrationRouteFault.of("routes.no-product")
                                        .about(line.sku()))));
            }
        }
        List<ShopOrder.OrderedProduct> products = List.copyOf(byGtin.values());
        return unitOfWork.inTransaction(() -> {
            integrationRouteRepository.lock(route.id());
            Optional<RouteReceipt> newer = newer(document, order);
            if (newer.isPresent()) {
                return newer.get();
            }

            Optional<ShopOrderEntity> known = shopOrderRepository.find(document.id());
            RouteDocumentResult outcome = judge(known.map(ShopOrderEntity::snapshot), order, products, leftOut);
            if (outcome.state() == RouteDocumentResult.State.ACCEPTED) {
                known.ifPresentOrElse(
                        one -> one.followShop(order, products),
                        () -> shopOrderRepository.add(new ShopOrderEntity(
                                route.id(), document, order, products, Instant.ofEpochMilli(unitOfWork.now()))));
            }
            return routeReceiptService.replace(route, document, outcome);
        });
    }

    /** Keeps the order for the route's next run. It needs no user, because the route's key may have ended. */
    public RouteReceipt queue(
            OrganisationId organisation, IntegrationRoute route, RouteDocument document, TradeDocument.Order order) {
        return databases.inTransaction(organisation, () -> {
            integrationRouteRepository.lock(route.id());
            return newer(document, order).orElseGet(() -> routeReceiptService.queue(route, document));
        });
    }

    /** The receipt of a later version of this order, which has overtaken it. */
    private Optional<RouteReceipt> newer(RouteDocument document, TradeDocument.Order order) {
        return routeReceiptService
                .findInTransaction(document.id())
                .filter(receipt -> !receipt.document().content().isEmpty()
                        && ShopOrderJson.read(receipt.document().content())
                                .changedAt()
                                .isAfter(order.changedAt()));
    }

    private static RouteDocumentResult judge(
            Optional<ShopOrder> known,
            TradeDocument.Order order,
            List<ShopOrder.OrderedProduct> products,
            List<IntegrationRouteFault> leftOut) {
        // an order that is on the list stays there, because shops call it fulfilled once its shipping label is bought
        if (known.isEmpty() && order.closed()) {
            return RouteDocumentResult.of(
                    RouteDocumentResult.State.SKIPPED, 0, List.of(IntegrationRouteFault.of("routes.order-closed")));
        }
        long items =
                products.stream().mapToLong(ShopOrder.OrderedProduct::quantity).sum();
        if (items > ShopOrder.ITEMS_MAX) {
            return RouteDocumentResult.failed(IntegrationRouteFault.of("routes.too-many-goods", ShopOrder.ITEMS_MAX));
        }
        Optional<ShopOrder> sold =
                known.filter(one -> one.state() != ShopOrder.State.OPEN && one.state() != ShopOrder.State.CANCELLED);
        if (sold.isPresent()
                && (order.cancelled() || !quantities(sold.get().products()).equals(quantities(products)))) {
            return RouteDocumentResult.failed(IntegrationRouteFault.of("routes.order-changed"));
        }
        // a cancellation is kept even without products, because the order's first message may come after it
        boolean skipped = known.isEmpty() && products.isEmpty() && !order.cancelled();
        List<IntegrationRouteFault> notes = new ArrayList<>(leftOut);
        if (sold.isEmpty()
                && !products.isEmpty()
                && !order.cancelled()
                && order.destination().province().isEmpty()) {
            notes.add(IntegrationRouteFault.of("routes.order-no-region"));
        }
        return RouteDocumentResult.of(
                skipped ? RouteDocumentResult.State.SKIPPED : RouteDocumentResult.State.ACCEPTED, (int) items, notes);
    }

    private static Map<String, Integer> quantities(List<ShopOrder.OrderedProduct> products) {
        return products.stream()
                .collect(Collectors.toMap(ShopOrder.OrderedProduct::gtin, ShopOrder.OrderedProduct::quantity));
    }

    private static ShopOrder.OrderedProduct sum(ShopOrder.OrderedProduct one, ShopOrder.OrderedProduct more) {
        return new ShopOrder.OrderedProduct(
                one.gtin(), one.name(), Math.clamp((long) one.quantity() + more.quantity(), 0, Integer.MAX_VALUE));
    }

    /** One for each product of a set; empty where it is unknown. */
    private Stream<Optional<ShopOrder.OrderedProduct>> products(IntegrationRoute route, TradeDocument.OrderLine line) {
        String listed = route.translate("products", line.sku());
        return listed.equals(line.sku())
                ? Stream.of(product(line.sku(), line.quantity()))
                : SkuBundleComponent.read(listed).stream()
                        .map(content -> product(content.gtin().value(), (long) content.items() * line.quantity()));
    }

    private Optional<ShopOrder.OrderedProduct> product(String number, long items) {
        return productLookup
                .find(number)
                .map(product -> new ShopOrder.OrderedProduct(
                        product.gtin(), product.name(), Math.clamp(items, 0, Integer.MAX_VALUE)));
    }
}
