/**
 * Runs the work that is done outside requests, and shares the threads fairly between the paying brands.
 *
 * <p>commit, upkeep → <b>background</b> → events, jobs, webhooks, routes, mail, owners' messages, EPCIS
 */
@NullMarked
package com.jitrace.app.organisation.background;

import org.jspecify.annotations.NullMarked;
