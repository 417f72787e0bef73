package com.jitrace.app.sync.readmodel;

/**
 * How many of a brand's own items were released, shipped, received or sold in one period, by the time of the block.
 *
 * @param period counted from 1
 * @param act release, ship, receive, sell, or back for goods that the brand took back from a partner
 * @param subject the product of a release, the receiver of a shipment or receipt, the seller, or that partner
 * @param country of a receipt or sale, or ""
 * @param byBrand whether the items were with the brand itself, and not on their way to a partner
 * @param items less the shipments and sales that were taken back
 */
public record MovedItemCounts(int period, String act, String subject, String country, boolean byBrand, long items) {}
