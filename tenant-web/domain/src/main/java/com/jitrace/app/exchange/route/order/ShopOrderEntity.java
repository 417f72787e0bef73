package com.jitrace.app.exchange.route.order;

import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.IntegrationRouteJson;
import com.jitrace.app.exchange.route.RouteDocument;
import com.jitrace.app.organisation.persistence.EmptyAsNullConverter;
import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import com.jitrace.spi.connector.TradeDocument;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** A shop's order as it is stored and changed, with its route locked. {@link ShopOrder} is its state at one moment. Lists are stored as JSON. */
@Entity
@Table(name = "shop_order")
@DynamicUpdate
@SuppressWarnings("UnusedVariable") // queries read dueAt
public class ShopOrderEntity {
    private static final String EMPTY_LIST = "[]";

    @Id
    private String id;

    private String routeId;
    private String shopId;
    private String number;

    @Convert(converter = EmptyAsNullConverter.class)
    private @Nullable String region;

    private String products = EMPTY_LIST;

    @Enumerated(EnumType.STRING)
    private ShopOrder.State state = ShopOrder.State.OPEN;

    private String links = EMPTY_LIST;
    private String submissions = EMPTY_LIST;
    private String faults = EMPTY_LIST;
    private int failures;

    /** The links are not sent earlier. */
    @Convert(converter = EpochMillisConverter.class)
    private Instant dueAt = Instant.EPOCH;

    @Convert(converter = EpochMillisConverter.class)
    private Instant createdAt;

    @SuppressWarnings("NullAway.Init")
    protected ShopOrderEntity() {}

    ShopOrderEntity(
            String routeId,
            RouteDocument document,
            TradeDocument.Order order,
            List<ShopOrder.OrderedProduct> ordered,
            Instant createdAt) {
        this.id = document.id();
        this.routeId = routeId;
        this.shopId = order.id();
        this.number = document.name();
        this.createdAt = createdAt;
        followShop(order, ordered);
    }

    /** Takes over what the shop says now, unless the order has left the packing list. */
    final void followShop(TradeDocument.Order order, List<ShopOrder.OrderedProduct> ordered) {
        if (state == ShopOrder.State.OPEN) {
            String province = order.destination().province();
            region = province.isEmpty() ? null : province;
            products = IntegrationRouteJson.write(ordered);
            if (order.cancelled() || ordered.isEmpty()) {
                state = ShopOrder.State.CANCELLED;
            }
        }
    }

    void dismiss() {
        moveTo(ShopOrder.State.CANCELLED, List.of());
    }

    void pack(String soldIn, List<String> buyerLinks, List<Long> sale) {
        region = soldIn;
        links = IntegrationRouteJson.write(buyerLinks);
        submissions = IntegrationRouteJson.write(sale);
        moveTo(ShopOrder.State.PENDING, List.of());
    }

    /** The chain has refused its sale. */
    void reopen(List<IntegrationRouteFault> refusals) {
        moveTo(ShopOrder.State.OPEN, refusals);
    }

    void noteLinksSent() {
        moveTo(ShopOrder.State.LINKED, List.of());
    }

    void postponeLinks(List<IntegrationRouteFault> reasons, Instant until) {
        moveTo(ShopOrder.State.SOLD, reasons);
        failures++;
        dueAt = until;
    }

    private void moveTo(ShopOrder.State next, List<IntegrationRouteFault> reasons) {
        state = next;
        faults = IntegrationRouteJson.write(reasons);
    }

    ShopOrder snapshot() {
        return new ShopOrder(
                id,
                routeId,
                shopId,
                number,
                Objects.requireNonNullElse(region, ""),
                IntegrationRouteJson.list(products, ShopOrder.OrderedProduct[].class),
                state,
                IntegrationRouteJson.list(links, String[].class),
                IntegrationRouteJson.list(submissions, Long[].class),
                IntegrationRouteJson.list(faults, IntegrationRouteFault[].class),
                failures,
                createdAt.toEpochMilli());
    }
}
