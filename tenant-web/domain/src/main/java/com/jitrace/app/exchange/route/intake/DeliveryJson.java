package com.jitrace.app.exchange.route.intake;

import com.jitrace.spi.connector.TradeDocument;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A delivery in the JSON of its receipt.
 *
 * @param values left out when there are none, as in receipts of earlier versions, because a repeated delivery is known by this text
 * @param units left out in the same way
 */
public record DeliveryJson(
        String id,
        String number,
        String order,
        List<String> customer,
        List<String> goods,
        int pieces,
        @Nullable Map<String, String> values,
        @Nullable List<TradeDocument.HandlingUnit> units) {

    static DeliveryJson of(TradeDocument.Delivery one) {
        return new DeliveryJson(
                one.id(),
                one.number(),
                one.order(),
                one.customer(),
                one.goods(),
                one.pieces(),
                one.values().isEmpty() ? null : new TreeMap<>(one.values()),
                one.units().isEmpty() ? null : one.units());
    }

    TradeDocument.Delivery delivery() {
        return new TradeDocument.Delivery(
                id,
                number,
                order,
                customer,
                goods,
                pieces,
                values == null ? Map.of() : values,
                units == null ? List.of() : units);
    }
}
