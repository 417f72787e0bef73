/** Rows projected from certified blocks, read by pages and verdicts; they can be deleted and projected again.
 *
 * <p>projection → <b>readmodel</b> → verification, pages
 *
 * <h2>The read model</h2>
 *
 * <p>The read model holds the chain's content in the {@code rm_*} tables, so that pages can query it. It can be
 * dropped and rebuilt: the same chain always gives the same content, which {@code ReadModelDigest} confirms. Only the
 * projection writes.
 *
 * <ul>
 *   <li><strong>Runs</strong>: {@code rm_run} stores runs, which are ranges of consecutive items in the same state.
 *       Adjacent runs are merged. Issuing ten million codes or shipping a pallet takes one row. {@code rm_event} has
 *       one row per entry and run.
 *   <li><strong>Sold items</strong>: stock and what was sold from it share a row of up to 64 items, in which bits mark
 *       the sold ones ({@code StoredItemRun}). A sale then changes one row and no index. Read runs with
 *       {@code ItemRunRepository}; own SQL on {@code status} or {@code unit} must leave out the items that
 *       {@code sold_bits} marks.
 *   <li><strong>Visibility</strong>: an organisation's read model has only what it recorded, was sent or held, and
 *       everything about its own codes. An item's status is "unknown" until an entry about the item concerns the
 *       organisation.
 *   <li><strong>Routing</strong>: {@code BlockRouter} stores which entries of a block concern which party. To decide
 *       this, the control database tracks who holds each item and how it is packed. A read model, even a new one,
 *       reads only its own entries. Its cursor stays at the last block that had one, and {@code ProjectionProgress}
 *       knows that it is nevertheless up to date.
 *   <li><strong>Units</strong>: a pallet is packed before its recipient is known. The router therefore stores a
 *       packing list with each shipment of a unit, from which the recipient's read model gets the contents.
 *   <li><strong>Totals</strong>: {@code rm_holding}, {@code rm_shipment}, {@code rm_flow} and {@code rm_opened} are updated with each
 *       block, because grouping millions of runs for a page is too slow. The digest excludes them, because totals
 *       computed by a migration lack earlier transit times.
 *   <li><strong>Parts</strong>: {@code rm_part} records which parts are built into which item, one row per run and
 *       entry.
 *   <li>Three threads apply new blocks, each for one organisation at a time, so that one organisation's large sale
 *       does not delay the others. {@code ItemRunBuffer} reads a block's runs once, and each SQL statement writes many
 *       rows. {@code BulkInsertRepository} sends the values that they share only once.
 *   <li>Each movement stores the items' previous state, so that a correction can restore it.
 *   <li>{@code ReadModelRebuildTask} projects into a spare database that has only the {@code rm_*} tables. It pauses
 *       the routing of blocks, and exchanges the tables with one {@code RENAME}.
 * </ul>
 */
@NullMarked
package com.jitrace.app.sync.readmodel;

import org.jspecify.annotations.NullMarked;
