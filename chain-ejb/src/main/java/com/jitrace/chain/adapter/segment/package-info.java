/** The authoritative data on disk: append-only files of checksummed frames, certificates beside them, the watermark, and the journal of all three.
 *
 * <p>node → <b>adapter.segment</b> → disk
 *
 * <h2>Files of a node</h2>
 *
 * <table>
 *   <tr><th>file <th>content
 *   <tr><td>{@code segments/<first height, 16 digits>.log} <td>blocks
 *   <tr><td>{@code certificates/…} <td>signed notes, framed like segments, with the header {@code certificate} and
 *       first index 0
 *   <tr><td>{@code watermark} <td>JCS {@code {check,epoch?,height,opens?,root,size}}
 *   <tr><td>{@code journal/…} <td>the newest blocks, notes and watermark; empty after a clean stop
 *   <tr><td>{@code state/} <td>RocksDB; can be rebuilt from the blocks. After a kill it lacks up to 200 leaves, which
 *       the next start replays
 *   <tr><td>{@code ratis/} <td>Raft's order of blocks that are not final yet
 *   <tr><td>{@code keys/} <td>seeds of vote and receipt keys, {@code tls.pem}
 *   <tr><td>{@code genesis.json}, {@code network.json} <td>the chain's first document; where the nodes are
 *   <tr><td>{@code format} <td>the version of these files, as a decimal number; 1 if the file is missing
 *   <tr><td>{@code epochs/<n>.json}, {@code evidence/} <td>epoch documents; double signatures
 * </table>
 *
 * <ul>
 *   <li>A segment starts with the line {@code jitrace/v1/segment <chainId>\n}. Frames follow:
 *       {@code uint32 length ‖ uint32 CRC-32C of the rest ‖ uint64 height ‖ uint64 first index ‖ body}. A file has
 *       about 64 MiB, and the full ones are the same bytes on every node.
 *   <li>Space is preallocated with zeros in steps of 1 MiB. A new file is created as {@code <name>.next} and renamed
 *       when its header is durable. A full file has no padding after its last frame, and neither does the last file
 *       after a clean shutdown.
 *   <li>The watermark records what this node signed last. {@code check} is hex H(JCS without check). {@code epoch} is
 *       the epoch of that signature, and {@code opens} is the first epoch that no report has ended on this node.
 *   <li>The journal is framed like a segment, with the header {@code journal} and frames numbered from 1. A frame's
 *       body is {@code uint64 height ‖ watermark ‖ uint64 height of the note, or 0 ‖ uint32 length ‖ note ‖ block}.
 *       Its watermark is {@code uint64 height ‖ uint64 size ‖ root ‖ uint64 epoch ‖ uint64 opens}, and takes
 *       precedence over the watermark file.
 * </ul>
 */
@NullMarked
package com.jitrace.chain.adapter.segment;

import org.jspecify.annotations.NullMarked;
