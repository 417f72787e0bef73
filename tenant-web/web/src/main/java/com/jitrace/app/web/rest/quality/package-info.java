/** Quality notices and recalls.
 *
 * <p>client → security → <b>rest.quality</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.quality;

import org.jspecify.annotations.NullMarked;
