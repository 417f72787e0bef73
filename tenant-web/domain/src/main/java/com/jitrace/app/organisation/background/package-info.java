/**
 * Runs the work that is done outside requests, and shares the threads fairly between the paying brands.
 *
 * <p>commit, upkeep → <b>background</b> → events, jobs, webhooks, routes, mail, owners' messages, EPCIS
 *
 * <h2>The runner</h2>
 *
 * <p><strong>One runner</strong>, {@code WorkRunner}, does the background work. Each {@code WorkKind} has one
 * {@code BackgroundWork} bean and threads of its own.
 *
 * <ul>
 *   <li>Work is stored in its own table, in the caller's transaction, which wakes the runner after the commit. A lease
 *       in the row keeps other web nodes away, and a {@code Backoff} sets the time of a retry.
 *   <li>Organisations take turns. A turn is one bounded step: a webhook's message, a route's run, a job. Events are
 *       delivered until the turn's budget of two seconds is used up.
 *   <li>A turn is not cut off, but its whole time is charged to the paying brand. {@code TurnQueue} serves the brand
 *       with the lowest charge first, and limits the threads that it can hold.
 *   <li>Work that waits for a retry or for the chain is parked, and holds no thread.
 *   <li>A subscriber may hang in a partner's database. Once that turn is over its budget, a further turn serves the
 *       organisation's other subscribers.
 * </ul>
 *
 * <p>The outbox, the projection and the counting of checks keep loops of their own, because requests wait for them.
 * Like the runner they implement {@code BackgroundWorker}. {@code ApplicationStart} starts them, in no fixed order,
 * once the control database is migrated and the node has caught up with the chain. At shutdown it waits for running
 * requests, asks the workers to stop, interrupts their threads, and waits up to ten seconds for them.
 *
 * <p><strong>No loop polls all organisations.</strong> Requests and blocks trigger their own follow-up work. Scheduled
 * work and cleanup after a crash are implemented as a {@code ScheduledTask}. Before an organisation's database is used,
 * {@code UnfinishedWorkTracker} marks the organisation as active in the control database. {@code ScheduledTaskWorker} checks its
 * scheduled tasks every 15 seconds and, after three idle minutes, only when one is due. Expired rows are removed as the
 * owner of their table has declared.
 */
@NullMarked
package com.jitrace.app.organisation.background;

import org.jspecify.annotations.NullMarked;
