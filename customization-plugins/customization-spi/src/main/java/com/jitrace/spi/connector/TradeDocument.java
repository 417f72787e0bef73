package com.jitrace.spi.connector;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What a connector makes of another system's record. A text that the record lacks is "". */
public sealed interface TradeDocument {
    /** The same in each repetition of the document, and in no other one. */
    String id();

    /** As people know it. */
    String number();

    /**
     * Goods have left for a partner; becomes a shipment with its number as the despatch number.
     *
     * @param order the number of the order that it fulfils
     * @param customer all that names the receiver, the most exact first: GLN, customer number, name
     * @param goods codes, links and SSCCs; other lot numbers are left out with a note
     * @param pieces how many items the goods must come to, or 0 if the document does not say
     * @param values of industry packs' fields for a shipment, by {@code pack.attribute}
     * @param units what the units among the goods contain, as far as the document says
     */
    record Delivery(
            String id,
            String number,
            String order,
            List<String> customer,
            List<String> goods,
            int pieces,
            Map<String, String> values,
            List<HandlingUnit> units)
            implements TradeDocument {
        public Delivery {
            customer = List.copyOf(customer);
            goods = List.copyOf(goods);
            values = Map.copyOf(values);
            units = List.copyOf(units);
        }

        public Delivery(
                String id,
                String number,
                String order,
                List<String> customer,
                List<String> goods,
                int pieces,
                Map<String, String> values) {
            this(id, number, order, customer, goods, pieces, values, List.of());
        }

        public Delivery(String id, String number, String order, List<String> customer, List<String> goods, int pieces) {
            this(id, number, order, customer, goods, pieces, Map.of());
        }
    }

    /**
     * A case or pallet of the other system. If the platform does not know its number, it ships the units inside.
     *
     * @param inner the numbers of the units directly inside
     * @param products GTINs and SKUs of the goods directly inside
     * @param pieces how many of the delivery's pieces those goods are
     */
    record HandlingUnit(String number, List<String> inner, List<String> products, int pieces) {
        public HandlingUnit {
            inner = List.copyOf(inner);
            products = List.copyOf(products);
        }
    }

    /**
     * A consumer's order; it waits for the packer's scan, and then becomes a sale.
     *
     * @param closed whether the shop has nothing to ship for it, because it is fulfilled, archived or a test
     * @param changedAt by the shop's clock, so that a late message cannot undo a newer one; {@link Instant#EPOCH} if unknown
     */
    record Order(
            String id,
            String number,
            Destination destination,
            List<OrderLine> lines,
            boolean cancelled,
            boolean closed,
            Instant changedAt)
            implements TradeDocument {
        public Order {
            lines = List.copyOf(lines);
            Objects.requireNonNull(changedAt);
        }

        public Order(String id, String number, Destination destination, List<OrderLine> lines, boolean cancelled) {
            this(id, number, destination, lines, cancelled, false, Instant.EPOCH);
        }
    }

    /**
     * Used only to find the region.
     *
     * @param country ISO 3166-1, two letters
     * @param province its name or code
     */
    record Destination(String country, String province, String city) {}

    /** @param sku the product's GTIN or SKU, or a number that the route translates into one */
    record OrderLine(String sku, int quantity) {}
}
