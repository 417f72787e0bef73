/**
 * Finds what does not fit in checks, deliveries and refused steps, and tries other thresholds on a brand's own history.
 *
 * <p>event log → <b>detection</b> → alert
 */
@NullMarked
package com.jitrace.app.channel.detection;

import org.jspecify.annotations.NullMarked;
