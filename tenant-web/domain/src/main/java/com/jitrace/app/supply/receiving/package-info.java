/** Decides at a works' receiving gate which parts may come in, scan after scan, and stores every decision with its reasons.
 *
 * <p>page or API → <b>receiving</b> → outbox → chain
 *
 * <h2>Opening a unit</h2>
 *
 * <p>The chain can only receive the whole unit, so JiTrace records the other parts at the same time as shipped by the
 * manufacturer to itself. That keeps them out of stock, and their journey shows "kept at the gate".
 */
@NullMarked
package com.jitrace.app.supply.receiving;

import org.jspecify.annotations.NullMarked;
