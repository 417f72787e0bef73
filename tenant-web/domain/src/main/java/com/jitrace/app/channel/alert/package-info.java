/**
 * Keeps what does not fit in a brand's channels as alerts, one for each kind and subject, and says each in words.
 *
 * <p>event log → detection → <b>alert</b> → casework, notification
 *
 * <h2>Kinds, subjects and strengths</h2>
 *
 * <table>
 *   <tr><th>kind <th>subject <th>raised when <th>strong for
 *   <tr><td>{@code COPY} <td>an unsold item <td>its score reaches the threshold <td>amber or red
 *   <tr><td>{@code CHECKS_AFTER_SALE} <td>a sold item <td>its score reaches the threshold <td>amber or red
 *   <tr><td>{@code REFILL} <td>an opened item <td>a stranger checks it later <td>never
 *   <tr><td>{@code PART_TWICE} <td>a part <td>its code comes to a gate again <td>always
 *   <tr><td>{@code TAG} <td>an item <td>the taps of its NFC tag suggest a copy <td>a second chip
 *   <tr><td>{@code DIVERSION} <td>a partner and destination; a partner's lot, or its lots together <td>enough items
 *       are checked outside the partner's territory <td>20 voices and trips
 *   <tr><td>{@code SALES_ABROAD} <td>a partner <td>clearly more than half of its sold items are checked in other
 *       countries, and at least 10 <td>20 voices
 *   <tr><td>{@code SOLD_OUTSIDE_TERRITORY} <td>a partner <td>its sale is recorded outside its territory <td>20
 *       trips
 *   <tr><td>{@code UNSHIPPED_GOODS_CHECKED} <td>a batch <td>an item in the stock of a brand that records shipments is
 *       checked at a named place far away; weak below 3 trips <td>20 voices
 *   <tr><td>{@code LOST_GOODS_CHECKED}, {@code LOST_GOODS_RECORDED} <td>a loss <td>its items are checked; or received,
 *       shipped or sold <td>2 sources; any record
 *   <tr><td>{@code HELD_GOODS_SOLD} <td>a hold <td>a sale of its goods is recorded while it is in force <td>always
 *   <tr><td>{@code STOPPED_GOODS_SOLD} <td>a seller's batch <td>a sale of otherwise stopped goods is reported <td>always
 *   <tr><td>{@code MISSING_GOODS_CHECKED} <td>a partner's lot <td>an item that was reported missing is checked <td>2
 *       sources
 *   <tr><td>{@code UNRELEASED_GOODS_CHECKED} <td>a batch <td>3 codes are checked before their release <td>20 voices in
 *       2 regions
 *   <tr><td>{@code CANCELLED_GOODS_CHECKED} <td>a batch <td>a cancelled or written-off code is checked <td>20 voices
 *   <tr><td>{@code ENDED_PARTNER} <td>a partner's lot <td>an item is checked after its holder's authorisation has
 *       ended; weak for a silent partner <td>20 voices
 *   <tr><td>{@code REFUSED_ATTEMPT} <td>a partner and batch <td>the partner tries to receive or sell goods recorded
 *       with someone else <td>20 items of other partners
 *   <tr><td>{@code FOREIGN_RETURN} <td>a partner and batch <td>the partner takes back items that it did not sell
 *       <td>20 items
 *   <tr><td>{@code FAR_REGISTRATION} <td>an item <td>a buyer tries to register it far from its recorded place, or
 *       while it is missing <td>a missing item
 *   <tr><td>{@code FAR_CHECK_REGISTRATION} <td>an item <td>its hidden code registers it after a check far away, while
 *       it is unsold or within 12 hours of its sale; always weak <td>never
 *   <tr><td>{@code UNRELEASED_REGISTRATION} <td>an item <td>a buyer knows its hidden code before its release
 *       <td>always
 *   <tr><td>{@code NOT_ARRIVED} <td>a partner and batch <td>the receiver reports items missing <td>100 items
 *   <tr><td>{@code IMPLAUSIBLE_WAY} <td>a transport <td>its positions jump, or its receipt is far from them <td>a
 *       distant receipt
 *   <tr><td>{@code LATE_SHIPMENT} <td>a partner that records receipts <td>shipments are late <td>never
 *   <tr><td>{@code CONSUMER_REPORT} <td>a partner, product and kind of report <td>a consumer reports a problem <td>see
 *       cases
 *   <tr><td>{@code PARTNER_REPORT} <td>a partner, disposition and batch or lot <td>its EPCIS event has that disposition <td>never
 *   <tr><td>{@code TEST_PURCHASE}, {@code SHOP_VISIT} <td>a visit <td>a person records it <td>never
 * </table>
 *
 * <h2>Order, mail and reopening</h2>
 *
 * <ul>
 *   <li><strong>An alert is weak, medium or strong.</strong> Lists show the strongest first, and then go by likely
 *       harm: the items concerned, where a check stands for 30 items and a late item for a hundredth. The menu counts
 *       the medium and strong ones.
 *   <li><strong>After an alert is decided</strong>, a new one opens if its strength rises or its figures more than
 *       double. Any new refused attempt, registration, missing item, late shipment or report also opens one. A
 *       decision about a destination, or about all lots or sales of a partner, holds for 90 days.
 * </ul>
 */
@NullMarked
package com.jitrace.app.channel.alert;

import org.jspecify.annotations.NullMarked;
