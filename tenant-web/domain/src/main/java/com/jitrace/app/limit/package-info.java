/** Bounds the memory that requests take, each alone and all together; knows nothing of JiTrace.
 *
 * <p>use case → <b>limit</b> → expensive step
 */
@NullMarked
package com.jitrace.app.limit;

import org.jspecify.annotations.NullMarked;
