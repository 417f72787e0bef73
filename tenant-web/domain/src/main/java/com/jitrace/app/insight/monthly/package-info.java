/**
 * Sums up a brand's month beside the month before, for a page, a PDF and a mail.
 *
 * <p>checks, movements, alerts → <b>monthly</b> → mail
 *
 * <h2>The scan rate</h2>
 *
 * <ul>
 *   <li>A product's supply is its released items.
 *   <li>A market's supply is what you sold there yourself, or shipped to partners whose territory is within that
 *       country. Goods for a partner with several countries count where it receives them.
 *   <li>A check counts for the country that the consumer named, or else for the guessed one. Checks without a place
 *       lower the rates of markets.
 *   <li>A shipment or sale that you take back is subtracted in the month of the correction. Returns, and releases or
 *       receipts that were taken back, are not subtracted.
 * </ul>
 *
 * <p>No time of day is stored for a check, so it keeps its month when you change the zone. Checks that a version
 * without this report stored count by UTC. So do items outside their territory, on the day of their first check in
 * that province.
 */
@NullMarked
package com.jitrace.app.insight.monthly;

import org.jspecify.annotations.NullMarked;
