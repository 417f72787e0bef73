/** Backup of a running or stopped installation into one file, and its restore into an empty one; the chain and the database are of one moment.
 *
 * <p>settings → home → database → <b>backup</b>
 *
 * <h2>Backup</h2>
 *
 * <p>A backup (format 1) is a gzip-compressed tar file. Its first file, {@code backup.txt}, has the line
 * {@code jitrace-backup 1}, followed by lines for {@code moment}, {@code height} (of the last block) and {@code keys}
 * (whether {@code keys/kek} is included).
 *
 * <table>
 *   <tr><th>file <th>content
 *   <tr><td>{@code database/<n>.sql} <td>the databases of server 1 as SQL, one statement a line, to be run in order
 *   <tr><td>{@code database/server-<number>/<n>.sql} <td>the same of a further server
 *   <tr><td>{@code chain/segments}, {@code chain/certificates} <td>the blocks up to {@code height}
 *   <tr><td>{@code chain/watermark} <td>{@code opens} is the next epoch, so that a copy cannot vote in the current one
 *   <tr><td>all others <td>as in the data folder
 * </table>
 *
 * <p>A backup has no database roles, users or passwords. JiTrace creates them at each start.
 *
 * <p>A restore leaves rows in the control database's {@code pending_restore}, which the next start deletes:
 *
 * <table>
 *   <tr><th>{@code kind} <th>{@code content}
 *   <tr><td>{@code restored}, {@code backup} <td>their times, in milliseconds since 1970
 *   <tr><td>{@code suspend}, {@code compared} <td>empty; {@code suspend} is present unless {@code --keep-keys} was
 *       given, and {@code compared} if {@code --newer} was given
 *   <tr><td>{@code after}, {@code adopted} <td>the last block of the backup and of the newer chain, if its blocks were
 *       taken over
 *   <tr><td>{@code entry} <td>a line of {@code chain.jar since}
 * </table>
 */
@NullMarked
package com.jitrace.launcher.backup;

import org.jspecify.annotations.NullMarked;
