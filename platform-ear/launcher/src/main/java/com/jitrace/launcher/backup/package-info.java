/** Backup of a running or stopped installation into one file, and its restore into an empty one; the chain and the database are of one moment.
 *
 * <p>settings → home → database → <b>backup</b>
 *
 * <h2>Backup</h2>
 *
 * <p>A backup is an OpenPGP message (RFC 9580) to the recovery key, with AES-256 in an integrity-protected packet of
 * version 1. Earlier versions wrote its content alone, and that is still read.
 *
 * <p>The content (format 1) is a gzip-compressed tar file. Its first file, {@code backup.txt}, has the line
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
 * <h2>Access file</h2>
 *
 * <p>It is encrypted in the same way. Each line is an {@link com.jitrace.launcher.backup.AccessFileLine}. The first is
 * {@code jitrace-access 2}, with the file's time and the time up to which its stops are complete. The lines of
 * {@code SignInRights} follow, and then for each organisation {@code ORGANISATION} and the lines of
 * {@code CarriedTable} and {@code ChainStops}. Format 1 was a plain file with one time and the first of these parts.
 *
 * <h2>Restore</h2>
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
 *   <tr><td>{@code known} <td>the time up to which the access file has brought back all stops
 *   <tr><td>{@code repeat} <td>a line {@code RECALL} or {@code REVOKE} of the access file that the chain lacks
 * </table>
 */
@NullMarked
package com.jitrace.launcher.backup;

import org.jspecify.annotations.NullMarked;
