/**
 * Takes EPCIS documents, works through their events and commits them to the chain.
 *
 * <p>format → <b>capture</b> → step → store ← history; store → query → subscription
 *
 * <h2>Events that wait</h2>
 *
 * <p>Waiting events are retried when the organisation's records change, and at least every five minutes; for an
 * unknown unit, the longest pause is an hour. One that comes too early becomes a task after an hour. An error
 * declaration, {@code void_shipping}, {@code decommissioning}, {@code sampling}, or an Aggregation with
 * {@code shipping} or {@code receiving} that breaks a rule is a task at once, and waits until a person runs it again.
 * Refused events are kept up to 200,000,000 characters.
 */
@NullMarked
package com.jitrace.app.exchange.epcis.capture;

import org.jspecify.annotations.NullMarked;
