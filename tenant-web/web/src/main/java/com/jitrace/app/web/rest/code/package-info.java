/** Orders of codes, and the files in which a brand fetches them.
 *
 * <p>client → security → <b>rest.code</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.code;

import org.jspecify.annotations.NullMarked;
