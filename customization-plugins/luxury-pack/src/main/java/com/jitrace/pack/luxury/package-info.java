/**
 * Luxury goods: the service book, warranty, and permits for protected species.
 *
 * <p><b>luxury</b> → spi
 *
 * <h2>Sources</h2>
 *
 * <table>
 *   <tr><th>subject <th>source <th>checked against
 *   <tr><td>documents for goods of listed species at borders <td>CITES <td>trade guides, not the convention's text
 *   <tr><td>no such document inside the EU <td>Regulation (EC) No 338/97 <td>not confirmed
 * </table>
 */
@NullMarked
package com.jitrace.pack.luxury;

import org.jspecify.annotations.NullMarked;
