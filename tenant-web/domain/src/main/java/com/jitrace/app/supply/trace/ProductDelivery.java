package com.jitrace.app.supply.trace;

/**
 * The shipment with which goods left the organisation.
 *
 * @param customer its name; "" for goods that were not shipped, or have come back
 * @param order its number, or ""
 * @param despatch its number, or ""
 * @param shippedAt milliseconds since 1970; 0 without a customer
 */
public record ProductDelivery(String customer, String order, String despatch, long shippedAt) {
    static final ProductDelivery NONE = new ProductDelivery("", "", "", 0);
}
