/** Writes statements about goods into the outbox, under the authorisation that fits best.
 *
 * <p>movement, delivery, assembly → <b>recording</b> → outbox → chain
 */
@NullMarked
package com.jitrace.app.goods.recording;

import org.jspecify.annotations.NullMarked;
