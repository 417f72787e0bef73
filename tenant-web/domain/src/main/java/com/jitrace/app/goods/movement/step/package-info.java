/**
 * The one form in which each door says what happened to goods.
 *
 * <p>command, file, EPCIS, route → <b>step</b> → movement
 *
 * <h2>Movements</h2>
 *
 * <p>Commands, files, EPCIS events and connectors all become a list of {@code MovementStep} values: a {@code MovementAction}, goods,
 * place, time, the values for packs, and the source row. A command such as {@code ShipGoodsCommand} is usually a list of one.
 * {@code MovementService.check} returns the refusals and findings of each row, and {@code record} writes the
 * accepted steps in one transaction.
 *
 * <ol>
 *   <li>{@code MovementGoodsResolver} reads the state of all named goods once and applies the organisation's pending records.
 *       The result, {@code PendingGoodsState}, stays in memory.
 *   <li>{@code StepChecker} divides the list into rounds: consecutive steps of one act that share no goods.
 *   <li>{@code StepRuleEvaluator} asks the {@code MovementRule} beans about a round in stages: route, authorisation, custody,
 *       condition, packs. Similar steps are asked about together.
 *   <li>The accepted steps become entries. These are applied to {@code PendingGoodsState}, so the next round meets the
 *       goods as they will be. Rules find the earlier steps in {@code MovementDetailsInput.earlier}.
 *   <li>{@code StepWriter} stores the entries with their lots, labels and despatches.
 * </ol>
 *
 * <p>Queries grow with the number of rounds, so a source of movements sorts its steps by act where it can. With a pack
 * switched on, they also grow with the distinct cities and pack values. {@code StepListsTest} compares random lists
 * with their steps one by one, and the benchmark {@code LongListsIT} times 100,000 sales.
 *
 * <p>Sales of up to 20 items, by code or by number, that reach an organisation at the same time become one list
 * ({@code SaleBatcher}). They share its two queries and one transaction, which also stores their idempotency
 * keys and answers. A list begins when the one before it ends, or after 100 ms. One of several sales waits for further
 * ones while they come within 5 ms, up to eight; a sale that meets no other does not wait. Each keeps its own record,
 * and packs see each alone. A refused sale is checked again alone.
 *
 * <p>A source for signed-in users reads scans with {@code CodeLookup.read}, which also knows adopted serials. From
 * then on, each item has a code.
 *
 * <p>A shipment to another brand becomes a {@code MovementAction.Supply}, which sells the goods. {@code supply.link} then
 * issues, registers and ships their stand-ins in repeatable stages, and {@code goods.supplied} keeps the pairs at the
 * maker, where {@code SuppliedGoodsWarningListener} follows them.
 *
 * <p>Counted receipts, settlements, corrections, gates and assembly are not steps. They run the same rules before
 * their transaction, but check authorisation and custody in their own way.
 */
@NullMarked
package com.jitrace.app.goods.movement.step;

import org.jspecify.annotations.NullMarked;
