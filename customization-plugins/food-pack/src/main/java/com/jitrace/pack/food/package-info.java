/**
 * Food: the cold chain, and the records of shipping and receiving.
 *
 * <p><b>food</b> → spi
 *
 * <h2>Sources</h2>
 *
 * <table>
 *   <tr><th>subject <th>source <th>checked against
 *   <tr><td>data of shipping and receiving <td>21 CFR 1.1340 and 1.1345 <td>their text
 *   <tr><td>compliance from 20 July 2028 <td>FDA <td>a trade publication
 *   <tr><td>categories <td>the FDA's Food Traceability List, whose exemptions the pack does not apply <td>not
 *       confirmed
 *   <tr><td>180 minutes <td>the pack's default <td>no legal limit
 * </table>
 */
@NullMarked
package com.jitrace.pack.food;

import org.jspecify.annotations.NullMarked;
