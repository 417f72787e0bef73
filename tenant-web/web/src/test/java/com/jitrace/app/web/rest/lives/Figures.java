package com.jitrace.app.web.rest.lives;

import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What each party has got, sent on, given back, sold and still has, over all stories of a company. The keys are like "SHOP sold". */
final class Figures {
    private Figures() {}

    static Map<String, Integer> inBooks(List<Life> lives, Kind kind) {
        Map<String, Integer> figures = new TreeMap<>();
        for (Life life : lives) {
            life.books.items(item -> item.kind() == kind).stream()
                    .flatMap(Figures::counted)
                    .forEach(key -> figures.merge(key, 1, Integer::sum));
        }
        return figures;
    }

    private static Stream<String> counted(ModelItem item) {
        List<String> keys = new ArrayList<>();
        for (ModelItem.Shipment shipment : item.shipments) {
            if (shipment.from() != shipment.to() && shipment.to() != Party.BRAND) {
                keys.add(shipment.to() + " shipped");
            }
            if (shipment.from() != shipment.to() && shipment.from() != Party.BRAND) {
                keys.add(shipment.from() + (shipment.to() == Party.BRAND ? " returned" : " passedOn"));
            }
        }
        if (item.status == ModelItem.Status.RELEASED) {
            keys.add(item.keeper() + " unsold");
        } else if (item.status == ModelItem.Status.SOLD) {
            keys.add(item.keeper() + " sold");
            if (item.keeper() == Party.BRAND) {
                keys.add(Party.BRAND + " shipped");
            }
        }
        return keys.stream();
    }

    static Map<String, Integer> shown(Company company, Kind kind) {
        Map<String, Integer> figures = new TreeMap<>();
        for (JsonObject row : company.brand.admin.list(
                "numbers?by=holder&product=" + company.batch(kind).product())) {
            Party party = company.party(row.getString("key"));
            Stream.of("shipped", "passedOn", "returned", "sold")
                    .forEach(measure -> figures.put(party + " " + measure, row.getInt(measure)));
            figures.put(party + " unsold", row.getInt("stock") + row.getInt("onTheWay"));
        }
        figures.values().removeIf(items -> items == 0);
        return figures;
    }
}
