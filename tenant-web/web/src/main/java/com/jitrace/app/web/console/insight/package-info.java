/** Pages and parts of pages that show and find things: lists, numbers, the map, the search.
 *
 * <p>insight → <b>page</b> → browser
 */
@NullMarked
package com.jitrace.app.web.console.insight;

import org.jspecify.annotations.NullMarked;
