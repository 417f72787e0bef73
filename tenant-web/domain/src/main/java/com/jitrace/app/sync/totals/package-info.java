/**
 * Sums up the read model by period.
 *
 * <p>read model → <b>totals</b> → monthly report
 */
@NullMarked
package com.jitrace.app.sync.totals;

import org.jspecify.annotations.NullMarked;
