/** Keeps statements, written in the same transaction as the decision that made them, until the chain has certified or refused them.
 *
 * <p>use case → <b>outbox</b> → chain gateway
 *
 * <h2>From a request to the chain</h2>
 *
 * <ol>
 *   <li>A page or REST resource calls one use case. Movements of goods go to {@code MovementService} as steps.
 *   <li>In one transaction, the use case writes its result to the organisation's database and queues statements for
 *       the chain in the <strong>outbox</strong>. {@code Documents} and {@code CommitmentFactory} store the data that the
 *       statements refer to only by hash.
 *   <li>A sender signs the statements as a batch and submits it to the chain's gateway. Decisions are collected for 50
 *       ms, or up to 300 ms under load, so that they share blocks; those of a busy gate for up to a second. Sales also
 *       share a batch, whatever their products. If the chain refuses one of them, the others are signed again.
 *       Otherwise a batch is signed again only after it has provably expired.
 *   <li>The validators check and order the batches, and certify the block (consensus).
 *   <li>The <strong>projection</strong> reads each certified block once, works out which organisations it concerns,
 *       and updates only their <strong>read models</strong>, the SQL tables that mirror the chain.
 *   <li>The console and the consumer's page query the read model.
 * </ol>
 *
 * <p>A record is <i>pending</i> until it becomes <i>final</i> or is <i>refused</i> with a reason. If sources disagree,
 * the certified chain takes precedence, then the documents that it names by hash, then the database.
 *
 * <p>A use case refuses early what the chain would refuse, as far as the organisation's data allows.
 *
 * <p>During a standstill, when too few validators are reachable, new records are refused (503, {@code STANDSTILL}) and
 * accepted work waits. Every statement goes through {@code Outbox.add} or, for an item's owner,
 * {@code Outbox.addForOwner}. Both check {@code ChainAvailability}, unless the {@code UserActionChannel} is a job that was
 * already accepted.
 *
 * <h2>Parked batches</h2>
 *
 * <p>When the copy for a batch fails or takes more than two seconds, the sender parks the batch and goes on with later
 * ones. It retries the copy after pauses that double from 1 to 30 seconds.
 *
 * <p>A later batch is parked too if it moves the same goods or goods in the same unit, or if it names something that a
 * parked batch creates, such as a lot ({@code StatementSubjects}). Recalls and revocations move no goods, so they pass. The
 * chain judges a parked batch when it arrives: a sale that a recall has overtaken is refused. If 5,000 batches of one
 * organisation are parked, all later ones wait.
 */
@NullMarked
package com.jitrace.app.sync.outbox;

import org.jspecify.annotations.NullMarked;
