/** The console's numbers, its search and its list of goods, for programs.
 *
 * <p>client → security → <b>rest.insight</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.insight;

import org.jspecify.annotations.NullMarked;
