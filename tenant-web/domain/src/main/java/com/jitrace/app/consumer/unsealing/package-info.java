/**
 * Stores when and where items were opened; pages say "opened", but an opening is that of a commitment.
 *
 * <p>hidden code → <b>unsealing</b> → verdict, alert, monthly report
 *
 * <h2>What an opening changes</h2>
 *
 * <ul>
 *   <li><strong>The verdict</strong> is {@code OPENED} with the reason {@code status.opened}, whose argument is the
 *       day. A sold item stays {@code SOLD} and gains the reason. The first browser also gets
 *       {@code status.opened-here}.
 *   <li><strong>The chain</strong> gets an {@code observe} of the kind {@code opened}, and no sale. A shop can still
 *       record its sale, and the buyer can still register the item. An unreleased item only alerts the brand.
 *   <li><strong>Reports:</strong> the monthly report counts the item as sold in that city, and for its dealer. The
 *       opening counts for diversion; later strangers do not.
 *   <li><strong>A test purchase</strong> calls the item {@code OPENED}. Scanning a cap there opens nothing.
 *   <li><strong>Earlier vouchers</strong> count as opened, without a day, when you switch the setting on. Switching it
 *       off stops the warnings, and keeps the records.
 * </ul>
 *
 * <p>A later stranger raises the alert <i>Checked after it was opened</i>, of the kind {@code CHECKS_AFTER_SALE}:
 *
 * <table>
 *   <tr><th>the stranger has <th>alert
 *   <tr><td>only the outer code <td>weak, and names no partner
 *   <tr><td>the hidden code, which also scores as {@code second-claim} <td>weak, with the partner
 *   <tr><td>that, and the item is checked in another city; or it is a partner's third such item in 90 days <td>medium
 * </table>
 */
@NullMarked
package com.jitrace.app.consumer.unsealing;

import org.jspecify.annotations.NullMarked;
