/**
 * Decides which reader gets the codes in stored events, turns the other codes into quantities, and logs each delivery.
 *
 * <p>store → query → <b>reader</b> → answer, subscription, route
 */
@NullMarked
package com.jitrace.app.exchange.epcis.reader;

import org.jspecify.annotations.NullMarked;
