/**
 * Carries out a shipment to a manufacturer that takes the goods under their maker's codes.
 *
 * <p>movement → <b>link</b> → part, registration → receiving
 *
 * <h2>Stand-ins</h2>
 *
 * <ul>
 *   <li><strong>At the maker</strong>, a sale. The item's page says "Supplied to a manufacturer", and names none. No
 *       warranty starts.
 *   <li><strong>At the manufacturer</strong>, one <i>stand-in</i> for each item: an unprinted item of its part number
 *       that has the maker's label as its serial. It is registered with the maker's lot, serial number and those
 *       values that the manufacturer's specification names, except confidential ones. Whole cases and pallets keep
 *       their labels, and the despatch its numbers.
 * </ul>
 *
 * <p>Two items are used because one item's proof would tell its maker what it was built into. The chain has a
 * commitment to the pairs, but validators do not check them. A part comes back when the manufacturer ships it back and
 * the sender receives it, or when the sender corrects the shipment. It is then in the sender's stock again. If it is
 * supplied to the same manufacturer once more after a return, it arrives on hold. No other return is accepted, unless
 * the maker has voided the supply.
 */
@NullMarked
package com.jitrace.app.supply.link;

import org.jspecify.annotations.NullMarked;
