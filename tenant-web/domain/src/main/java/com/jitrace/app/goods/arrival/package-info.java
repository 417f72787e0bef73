/**
 * Says which shipments count as delivered although their receiver has recorded no receipt.
 *
 * <p>shipment → <b>arrival</b> → lists, numbers and alerts
 */
@NullMarked
package com.jitrace.app.goods.arrival;

import org.jspecify.annotations.NullMarked;
