/**
 * Runs the background work of EPCIS, for the organisations that have some.
 *
 * <p>request or scheduled task → <b>work</b> → capture, history, subscription
 */
@NullMarked
package com.jitrace.app.exchange.epcis.work;

import org.jspecify.annotations.NullMarked;
