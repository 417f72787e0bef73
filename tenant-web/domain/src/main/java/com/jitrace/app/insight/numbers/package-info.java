/**
 * Reads the one book of stock and sales, and tells pages that something changed.
 *
 * <p>read model, checks → <b>numbers</b> → overview, lists, monthly report, REST
 *
 * <p>The projection books each movement as a flow between two accounts ({@code rm_flow}), at the time at which it happened. A record that is taken
 * back is subtracted at that same time, so it counts as never made. {@code StockAndSalesBook} turns flows, stock and checks into the measures of
 * docs/glossary.md. A party that has released goods is a maker: goods that move between makers have not been shipped.
 *
 * <p>No time of day is stored for a check. So checks and diverted items count by the days of UTC, except that a check has the month of the brand's
 * zone at the time when it was made.
 */
@NullMarked
package com.jitrace.app.insight.numbers;

import org.jspecify.annotations.NullMarked;
