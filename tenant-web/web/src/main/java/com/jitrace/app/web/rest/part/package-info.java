/** Part numbers, codes for suppliers, and the records of parts.
 *
 * <p>client → security → <b>rest.part</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.part;

import org.jspecify.annotations.NullMarked;
