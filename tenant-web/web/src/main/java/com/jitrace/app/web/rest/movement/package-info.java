/** Movements of goods, the stock that they lead to, and files of movements.
 *
 * <p>client → security → <b>rest.movement</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.movement;

import org.jspecify.annotations.NullMarked;
