/** Receiving gates, their decisions about parts, and holds.
 *
 * <p>client → security → <b>rest.gate</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.gate;

import org.jspecify.annotations.NullMarked;
