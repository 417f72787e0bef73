/** Gives the verdict on a code: whether the brand issued it, and whether status, place and history fit. Only the consumer can compare the item
 * itself.
 *
 * <p>readmodel, code, scananalysis → <b>verification</b> → public page, REST
 *
 * <h2>Entries of a proof</h2>
 *
 * <p>The entries come from the brand's read model. A developer who adds an action that changes an item's history must
 * record it there too, or the proof fails for a missing entry.
 *
 * <h2>Verdicts and caches</h2>
 *
 * <p>A verdict is the answer that a consumer gets after scanning a code. As a rule it takes no SQL statement. An item
 * that was checked before takes one, for those checks. An item that has moved alone or with up to 15 neighbours takes
 * two, for its state and journey. Cases and pallets, displayed parts and recalls need further statements, and an
 * enabled industry pack adds three. Data that many items share is held in bounded caches:
 *
 * <table>
 *   <tr><th>cache <th>content <th>invalidated
 *   <tr><td>the caches of {@code goods.code} <td>keys and trees of batches <td>never
 *   <tr><td>{@code JourneyCache} <td>states and steps, in pages of 16,384 items <td>when a block moves the items, or
 *       after 15 minutes
 *   <tr><td>{@code LicenceAndAuthorisationCache} <td>licences, authorisations <td>when a block changes them
 *   <tr><td>{@code CheckedItemCache} <td>which items were checked before <td>renewed from the log {@code first_check}
 *   <tr><td>{@code QueryCache} <td>the cursor, cities of steps, products, lots, recalls, shops, brands' texts, API
 *       keys, sums of goods <td>when one of the query's tables changes
 *   <tr><td>the chain's {@code CheckpointPublisher}, {@code ProofJson} <td>proofs of entries and states, and their JSON <td>at
 *       the next checkpoint
 *   <tr><td>{@code PageGzip} <td>the compressed style sheet <td>never
 *   <tr><td>{@code SubtreeRootCache} <td>inner hashes of the log <td>never
 * </table>
 *
 * <p>{@code QueryCache} is filled only outside transactions. A node sees its own changes at once. For the others, a
 * commit counts its changes in {@code table_version}, which each node reads once a second. Results from tables that
 * are not listed there are kept for a second, the rest for up to 15 minutes. After a change by hand, run
 * {@code UPDATE table_version SET version = version + 1}.
 *
 * <p>Cached recalls are tied to the read model's cursor. A node reads that again as soon as it has routed a block that
 * concerns the brand, so a recall appears when any web node has projected it.
 *
 * <p>{@code CachedControlDatabaseValue} caches brands' domains and the legal pages for 10 seconds. A change applies at once on
 * the web node that made it, and within that time on the others. If the control database fails, the last value is
 * kept, so that public pages can still say that a check is not possible.
 *
 * <p>Item pages and proof links use jte templates, which the build compiles from {@code tenant-web/web/src/main/jte}.
 * Building a Faces component tree for each response would cost several times as much as the verdict itself.
 */
@NullMarked
package com.jitrace.app.consumer.verification;

import org.jspecify.annotations.NullMarked;
