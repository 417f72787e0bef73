/** Finds anything that an organisation knows by one scanned or typed text.
 *
 * <p>page → <b>search</b> → catalogue, read model
 */
@NullMarked
package com.jitrace.app.insight.search;

import org.jspecify.annotations.NullMarked;
