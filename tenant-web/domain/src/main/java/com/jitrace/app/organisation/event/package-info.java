/**
 * Stores what happened to an organisation as events, and delivers them to subscribers.
 *
 * <p>use case, projection → <b>event</b> → notifications, copies for partners, programs
 */
@NullMarked
package com.jitrace.app.organisation.event;

import org.jspecify.annotations.NullMarked;
