/**
 * Keeps what does not fit in a brand's channels as alerts, one for each kind and subject, and says each in words.
 *
 * <p>event log → detection → <b>alert</b> → casework, notification
 */
@NullMarked
package com.jitrace.app.channel.alert;

import org.jspecify.annotations.NullMarked;
