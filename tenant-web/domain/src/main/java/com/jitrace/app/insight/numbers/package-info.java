/** Sums up what is in stock, on the way, sold and checked, and tells pages that something changed.
 *
 * <p>read model, checks → <b>numbers</b> → page
 */
@NullMarked
package com.jitrace.app.insight.numbers;

import org.jspecify.annotations.NullMarked;
