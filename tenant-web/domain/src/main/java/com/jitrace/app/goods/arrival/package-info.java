/**
 * Lets a brand confirm the deliveries for which their receiver has recorded no receipt.
 * {@code sync.readmodel.DeliveryStateQueries} says which goods then count as delivered.
 *
 * <p>shipment → <b>arrival</b> → lists, numbers and alerts
 */
@NullMarked
package com.jitrace.app.goods.arrival;

import org.jspecify.annotations.NullMarked;
