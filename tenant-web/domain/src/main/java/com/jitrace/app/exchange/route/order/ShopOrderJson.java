package com.jitrace.app.exchange.route.order;

import com.jitrace.app.exchange.route.IntegrationRouteJson;
import com.jitrace.spi.connector.TradeDocument;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An order in the JSON of its receipt. Receipts of earlier versions lack the last two components.
 *
 * @param changedAt by the shop's clock, in milliseconds since 1970
 */
public record ShopOrderJson(
        String id,
        String number,
        TradeDocument.Destination destination,
        List<TradeDocument.OrderLine> lines,
        boolean cancelled,
        @Nullable Boolean closed,
        @Nullable Long changedAt) {

    public static String write(TradeDocument.Order order) {
        return IntegrationRouteJson.write(new ShopOrderJson(
                order.id(),
                order.number(),
                order.destination(),
                order.lines(),
                order.cancelled(),
                order.closed(),
                order.changedAt().toEpochMilli()));
    }

    public static TradeDocument.Order read(String json) {
        ShopOrderJson stored = IntegrationRouteJson.read(json, ShopOrderJson.class);
        return new TradeDocument.Order(
                stored.id,
                stored.number,
                stored.destination,
                stored.lines,
                stored.cancelled,
                Objects.requireNonNullElse(stored.closed, false),
                Instant.ofEpochMilli(Objects.requireNonNullElse(stored.changedAt, 0L)));
    }
}
