/** Knows which database server has each organisation, moves one to another server, and reads all servers at one moment.
 *
 * <p>settings → database → <b>placement</b> → backup, command line
 *
 * <h2>Stages of a move</h2>
 *
 * <p>The control database's table {@code placement} has each organisation's {@code server}. During a move it also has
 * a {@code stage} and the {@code other_server}. {@code <db>} is the organisation's database, the only one that its
 * role can use.
 *
 * <table>
 *   <tr><th>stage <th>{@code server} <th>the authoritative tables <th>after an interruption
 *   <tr><td>{@code COPYING} <td>the source <td>in {@code <db>}, then in {@code <db>out} <td>they are renamed to
 *       {@code <db>}
 *   <tr><td>{@code COPIED} <td>the target <td>in {@code <db>in}, then in {@code <db>} <td>they are renamed to
 *       {@code <db>}
 *   <tr><td>{@code CLEANING} <td>either <td>in {@code <db>} <td>all other copies are dropped
 *   <tr><td>{@code SETTLED} <td>either <td>in {@code <db>} <td>
 * </table>
 *
 * <p>A single {@code RENAME TABLE} moves all tables at once, after waiting for the transactions that use them. At most
 * one server has tables in {@code <db>} at any time, so a web node with an outdated placement finds no table. It then
 * reloads the placement and retries its transaction.
 */
@NullMarked
package com.jitrace.launcher.placement;

import org.jspecify.annotations.NullMarked;
