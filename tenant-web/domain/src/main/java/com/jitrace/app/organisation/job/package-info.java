/** Runs long work in the background. Jobs are stored in the organisation's own database, show their progress, can be cancelled, continue after a
 * restart, and can leave a file.
 *
 * <p>a use case starts it → <b>job</b> → the use case's work, and its result
 *
 * <p><strong>Jobs</strong> do long work on behalf of the account that started them. A job is a row in the
 * organisation's database, written in the transaction that requests it. A web node runs three at a time, at most two
 * for one brand and its partners. Small jobs, by {@code JobHandler.smallStepsMax}, also have three threads of their own.
 * A job that fails or is cancelled releases what it reserved, such as a quota. After a
 * restart a job runs again from the beginning, up to five starts in total. So a job computes first and then commits
 * its result in one transaction that begins with {@code JobRun.passPointOfNoReturn}. A cancellation cannot interrupt
 * that transaction.
 */
@NullMarked
package com.jitrace.app.organisation.job;

import org.jspecify.annotations.NullMarked;
