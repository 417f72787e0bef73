/** Notifies users about the results of their actions until they have seen the message.
 *
 * <p>event → subscriber → <b>notification</b> → console
 */
@NullMarked
package com.jitrace.app.organisation.notification;

import org.jspecify.annotations.NullMarked;
