package com.jitrace.app.exchange.route.order;

import com.jitrace.app.exchange.route.IntegrationRouteFault;
import java.util.List;

/**
 * A consumer's order, without anything about the consumer but the region.
 *
 * @param shopId its id in the shop
 * @param region ISO 3166-2, or "" if the address did not tell it
 * @param products only those that have codes
 * @param failures of sending the links, in a row
 */
public record ShopOrder(
        String id,
        String routeId,
        String shopId,
        String number,
        String region,
        List<OrderedProduct> products,
        State state,
        List<String> links,
        List<Long> submissions,
        List<IntegrationRouteFault> faults,
        int failures,
        long createdAt) {
    static final int ITEMS_MAX = 500;

    public enum State {
        /** It waits for the scan. */
        OPEN,
        /** Its sale is on its way to the chain. */
        PENDING,
        /** The sale is final, and the shop does not have the links yet. */
        SOLD,
        LINKED,
        /** By the shop before the scan, or taken off the list by a person. */
        CANCELLED
    }

    public record OrderedProduct(String gtin, String name, int quantity) {}
}
