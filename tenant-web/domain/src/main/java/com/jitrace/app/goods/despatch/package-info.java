/**
 * Keeps the order and despatch numbers of shipments, and compares advice, shipped goods and the receiver's count for both sides.
 *
 * <p>movement, delivery → <b>despatch</b> → the same case at sender and receiver
 *
 * <h2>Differences</h2>
 *
 * <table>
 *   <tr><th>difference <th>cause <th>resolved when
 *   <tr><td>data without goods <td>a line was not shipped <td>the rest is shipped under the number, or the lines are
 *       corrected
 *   <tr><td>goods without data, wrong lot <td>shipped goods are not in the lines <td>the lines are corrected, or the
 *       shipment is taken back and recorded correctly
 *   <tr><td>data without goods <td>shipped items were not counted <td>they are counted or received later, taken back
 *       or written off, or their report is settled
 *   <tr><td>goods without data <td>counted items were not shipped <td>their shipment is recorded, or the receiver
 *       removes them from the count
 *   <tr><td>wrong lot <td>items are missing, and another lot of the product arrived <td>the missing and the extra
 *       items are both resolved as above
 * </table>
 */
@NullMarked
package com.jitrace.app.goods.despatch;

import org.jspecify.annotations.NullMarked;
