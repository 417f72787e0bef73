/**
 * Serves the manual that was built with this version, so that it needs no network.
 *
 * <p>console page → <b>manual</b>
 */
@NullMarked
package com.jitrace.app.web.manual;

import org.jspecify.annotations.NullMarked;
