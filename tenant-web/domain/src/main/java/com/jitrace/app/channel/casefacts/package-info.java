/**
 * Reads what the record and the checks say about an alert: its items, their units and shipments, their checks and reports.
 *
 * <p>alert → <b>casefacts</b> → casework, question, evidence
 */
@NullMarked
package com.jitrace.app.channel.casefacts;

import org.jspecify.annotations.NullMarked;
