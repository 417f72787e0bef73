/**
 * Sums up a brand's month beside the month before, for a page, a PDF and a mail.
 *
 * <p>book of stock and sales, checks, alerts → <b>monthly</b> → mail
 *
 * <p>A check counts for the country that the consumer named, or else for the guessed one, so checks without a place lower the rates of markets. A
 * check keeps its month when the brand changes its zone, and those that a version without this report stored count by UTC.
 */
@NullMarked
package com.jitrace.app.insight.monthly;

import org.jspecify.annotations.NullMarked;
