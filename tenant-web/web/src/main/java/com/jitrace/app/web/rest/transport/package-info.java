/**
 * Transports and their waypoints, for programs, the app and drivers.
 *
 * <p>request → <b>resources of transports</b> → use cases
 */
@NullMarked
package com.jitrace.app.web.rest.transport;

import org.jspecify.annotations.NullMarked;
