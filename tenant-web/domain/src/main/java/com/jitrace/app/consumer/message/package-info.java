/**
 * Tells owners about their items, by push or mail, if they have asked for it.
 *
 * <p>event → <b>message</b> → push or mail
 *
 * <h2>Delivery</h2>
 *
 * <p>A phone or address gets one message for a recall, however many of its items are included. Failed pushes are
 * repeated with pauses that double from 15 seconds to an hour, unless the recall is lifted. After a crash a push may
 * be sent twice; the second notification replaces the first.
 *
 * <h2>Push</h2>
 *
 * <p>Messages are encrypted for the browser (RFC 8291). The installation makes its VAPID key (RFC 8292) on first use,
 * and stores it encrypted in the control database.
 */
@NullMarked
package com.jitrace.app.consumer.message;

import org.jspecify.annotations.NullMarked;
