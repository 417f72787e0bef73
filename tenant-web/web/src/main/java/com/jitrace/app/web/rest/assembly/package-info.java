/** Building parts into items, and tracing them in both directions.
 *
 * <p>client → security → <b>rest.assembly</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.assembly;

import org.jspecify.annotations.NullMarked;
