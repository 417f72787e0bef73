/**
 * The list of a brand's alerts, and its thresholds.
 *
 * <p>browser → <b>alerts</b> → channel
 */
@NullMarked
package com.jitrace.app.web.console.alerts;

import org.jspecify.annotations.NullMarked;
