package com.jitrace.app.exchange.route.intake;

import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.goods.GoodsByCodeLookup;
import com.jitrace.app.exchange.route.goods.ProductLookup;
import com.jitrace.spi.connector.TradeDocument;
import com.jitrace.spi.connector.TradeDocument.HandlingUnit;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the labels that a delivery ships. In place of a handling unit that only the other system knows, it takes the units inside. */
@ApplicationScoped
class DeliveryLabelFinder {
    /** How an ERP fills its own short number up to the length of an SSCC. */
    private static final String PADDING = "00000";

    /** @param pieces how many items the labels must come to, or 0 */
    record Contents(List<String> labels, List<IntegrationRouteFault> leftOut, int pieces) {}

    private final GoodsByCodeLookup goodsByCodeLookup;
    private final ProductLookup products;

    @Inject
    DeliveryLabelFinder(GoodsByCodeLookup goodsByCodeLookup, ProductLookup products) {
        this.goodsByCodeLookup = goodsByCodeLookup;
        this.products = products;
    }

    Contents of(TradeDocument.Delivery delivery) {
        Map<String, HandlingUnit> dispensable = dispensable(delivery.units());
        Set<String> serials = goodsByCodeLookup.serialsAmong(delivery.goods());
        List<String> meant = new ArrayList<>();
        List<IntegrationRouteFault> leftOut = new ArrayList<>();
        int pieces = delivery.pieces();
        Set<String> seen = new HashSet<>();
        Queue<String> open = new ArrayDeque<>(delivery.goods());
        while (!open.isEmpty()) {
            String text = open.remove();
            if (!seen.add(text)) {
                continue;
            }
            HandlingUnit unit = dispensable.get(text);
            if (unit != null) {
                open.addAll(unit.inner());
                pieces -= unit.pieces();
                if (unit.inner().isEmpty() || !unit.products().isEmpty()) {
                    leftOut.add(IntegrationRouteFault.of("routes.unit-without-codes")
                            .about(text));
                }
            } else if (GoodsByCodeLookup.isMeant(text)
                    || serials.contains(text)
                    || !delivery.units().isEmpty()) {
                meant.add(text);
            } else {
                leftOut.add(IntegrationRouteFault.of("routes.no-label").about(text));
            }
        }
        return new Contents(meant, leftOut, Math.max(0, pieces));
    }

    /** The units that are unknown here and have no goods with codes directly inside, by their numbers. */
    private Map<String, HandlingUnit> dispensable(List<HandlingUnit> units) {
        if (units.isEmpty()) {
            return Map.of();
        }
        Set<String> known = goodsByCodeLookup
                .find(units.stream().map(HandlingUnit::number).toList())
                .found()
                .stream()
                .map(GoodsByCodeLookup.FoundLabel::text)
                .collect(Collectors.toSet());
        Map<String, Boolean> hasCodes = new HashMap<>();
        return units.stream()
                .filter(unit -> !known.contains(unit.number()) && !isUnexplained(unit))
                .filter(unit -> unit.products().stream()
                        .noneMatch(product -> hasCodes.computeIfAbsent(
                                product, number -> products.find(number).isPresent())))
                .collect(Collectors.toMap(HandlingUnit::number, unit -> unit, (first, again) -> first));
    }

    /** An SSCC without any stated content may be a case whose packing was not recorded. */
    private static boolean isUnexplained(HandlingUnit unit) {
        return unit.inner().isEmpty()
                && unit.products().isEmpty()
                && GoodsByCodeLookup.isMeant(unit.number())
                && !unit.number().startsWith(PADDING);
    }
}
