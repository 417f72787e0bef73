/**
 * Sums up a brand's month beside the month before, for a page, a PDF and a mail.
 *
 * <p>checks, movements, alerts → <b>monthly</b> → mail
 */
@NullMarked
package com.jitrace.app.insight.monthly;

import org.jspecify.annotations.NullMarked;
