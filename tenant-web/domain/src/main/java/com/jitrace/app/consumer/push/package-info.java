/**
 * Sends encrypted messages to browsers through their push services (RFC 8030, 8291 and 8292).
 *
 * <p>message → <b>push</b> → outbound → push service
 */
@NullMarked
package com.jitrace.app.consumer.push;

import org.jspecify.annotations.NullMarked;
