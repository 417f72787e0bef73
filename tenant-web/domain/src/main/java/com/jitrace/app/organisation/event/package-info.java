/**
 * Stores what happened to an organisation as events, and delivers them to subscribers.
 *
 * <p>use case, projection → <b>event</b> → notifications, copies for partners, programs
 *
 * <h2>Events</h2>
 *
 * <p>Each organisation has an event log. Subscribers read it to create notifications and to copy data to partners, and
 * API clients can follow it.
 *
 * <ul>
 *   <li>An event is a Java record in the package that causes it. {@code EventPublisher.publish} writes it in the same
 *       transaction as the change. A duplicate with the same type and key is dropped.
 *   <li>The projection publishes one event for each entry that concerns the organisation. It remembers the last
 *       published block outside the read model, so a rebuild publishes nothing twice.
 *   <li>Events are numbered after their commit, under a lock, because ids can commit out of order and a cursor would
 *       skip one.
 *   <li>{@code EventDispatcher} keeps a cursor, a lease and retries for each {@code DomainEventListener}. A failed event does not
 *       block later ones. The retry delay doubles from one second to five minutes, and a scheduled task keeps
 *       retrying until the event is deleted after 90 days.
 *   <li>A {@code Notifier} is the subscriber that makes notifications. Packages give it rules that say who gets which
 *       text and link.
 *   <li>After a crash a subscriber may receive the last event again, so it must be idempotent. For example, a
 *       notification stores its event's id, and a copy uses an id chosen in advance. A subscriber of frequent events
 *       can agree to get up to 20 again, which saves a commit for each.
 * </ul>
 */
@NullMarked
package com.jitrace.app.organisation.event;

import org.jspecify.annotations.NullMarked;
