/**
 * Turns events into findings about a brand's channels.
 *
 * <p>event log → <b>detection</b> → alert
 */
@NullMarked
package com.jitrace.app.channel.detection;

import org.jspecify.annotations.NullMarked;
