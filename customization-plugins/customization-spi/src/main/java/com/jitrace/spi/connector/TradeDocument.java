package com.jitrace.spi.connector;

import java.util.List;
import java.util.Map;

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
     */
    record Delivery(
            String id,
            String number,
            String order,
            List<String> customer,
            List<String> goods,
            int pieces,
            Map<String, String> values)
            implements TradeDocument {
        public Delivery {
            customer = List.copyOf(customer);
            goods = List.copyOf(goods);
            values = Map.copyOf(values);
        }

        public Delivery(String id, String number, String order, List<String> customer, List<String> goods, int pieces) {
            this(id, number, order, customer, goods, pieces, Map.of());
        }
    }

    /** A consumer's order; it waits for the packer's scan, and then becomes a sale. */
    record Order(String id, String number, Destination destination, List<OrderLine> lines, boolean cancelled)
            implements TradeDocument {
        public Order {
            lines = List.copyOf(lines);
        }
    }

    /**
     * Used only to find the region.
     *
     * @param country ISO 3166-1, two letters
     * @param province its name or code
     */
    record Destination(String country, String province, String city) {}

    /** @param sku the product's GTIN, or a number that the route translates into one */
    record OrderLine(String sku, int quantity) {}
}
