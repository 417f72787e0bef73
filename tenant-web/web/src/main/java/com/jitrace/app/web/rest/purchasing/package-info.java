/** Orders of parts, and returns to their suppliers.
 *
 * <p>client → security → <b>rest.purchasing</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.purchasing;

import org.jspecify.annotations.NullMarked;
