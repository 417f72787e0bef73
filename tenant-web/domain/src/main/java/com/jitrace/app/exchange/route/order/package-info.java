/**
 * The orders of online shops: they wait for the packer's scan, become sales, and get the buyer's links.
 *
 * <p>shop → intake → <b>order</b> → sale → shop
 *
 * <h2>Changed orders</h2>
 *
 * <p>An order that first arrives fulfilled, archived or as a test is skipped. One that is on the list stays when the
 * shop calls it fulfilled, because buying its shipping label can do that. A message that is older than the last one
 * changes nothing.
 *
 * <p>A shop order that is cancelled, or whose payment is voided, before scanning disappears from the list. If it is
 * cancelled or changed afterwards, its receipt is marked as failed. Record a return for any goods that come back.
 */
@NullMarked
package com.jitrace.app.exchange.route.order;

import org.jspecify.annotations.NullMarked;
