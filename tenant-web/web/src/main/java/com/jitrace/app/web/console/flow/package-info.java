/**
 * The page Channels: the map of checks, the flows, the ranking of partners, the trend, and their export.
 *
 * <p>sighting → flow → <b>page</b>
 */
@NullMarked
package com.jitrace.app.web.console.flow;

import org.jspecify.annotations.NullMarked;
