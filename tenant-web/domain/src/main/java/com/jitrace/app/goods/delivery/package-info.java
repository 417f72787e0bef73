/** Counts deliveries, and follows reports of missing and damaged pieces until they are settled.
 *
 * <p>page or API → <b>delivery</b> → recording → outbox
 */
@NullMarked
package com.jitrace.app.goods.delivery;

import org.jspecify.annotations.NullMarked;
