/** Simulates several validators with the real node code: crashes, bad disks, wrong clocks, network faults and Byzantine validators.
 *
 * <h2>Faults of one node</h2>
 *
 * <ul>
 *   <li><strong>Disk</strong>: the machine may stop before, during or after any write, sync, rename or creation. A
 *       call may also fail after doing none, part or all of its work, and the disk may be full. After a killed
 *       process, all writes survive. After a power cut, only synced data and a random choice of the other 64-byte
 *       pages survive.
 *   <li><strong>Files</strong> of a stopped node get a flipped bit, are truncated, zeroed, extended, deleted or
 *       replaced by an older copy. The node must start correctly, or halt without changing any file.
 *   <li><strong>State store</strong>: loses its last blocks, or everything.
 *   <li><strong>Ordering</strong>: loses, delays and repeats entries, accepts an entry despite reporting an error, and
 *       delivers forged and stale blocks.
 *   <li><strong>Clock</strong>: jumps within two seconds, or by minutes.
 *   <li><strong>Clients</strong>: honest, forged, late, repeated and half-wrong batches, sometimes a flood.
 * </ul>
 *
 * <h2>With several validators</h2>
 *
 * <ul>
 *   <li><strong>Network</strong>: loses, delays, repeats and reorders messages, and splits into partitions. The leader
 *       can change at any moment. In half of the runs it tells each node that the others got the same block, so that
 *       votes split and what is final is shown not to depend on that comparison.
 *   <li><strong>Dishonest validators</strong>: half of the runs have as many as the chain tolerates, each with a real
 *       key and node. They send different blocks to different followers, vote for several blocks, withhold or replay
 *       messages, claim false heights and serve invalid certificates.
 *   <li><strong>Membership</strong>: in half of the runs, operators add and remove validators, change their keys and
 *       replace those that lost their disk.
 *   <li><strong>Settlement</strong>: operators settle a height at which the votes are split. In a quarter of the runs
 *       they do so while other faults continue. Dishonest validators report falsely or not at all.
 * </ul>
 *
 * <h2>A lying leader</h2>
 *
 * <p>Each tenth seed has one more run, in which machines and network are sound and one validator keeps to one lie:
 * invalid blocks, different blocks for different followers, two blocks in a row, batches left out, blocks from the
 * future, or false complaints about an honest leader. An honest batch must be final within 10 s, and only the liar may
 * be put out. {@code LyingLeaderIT} shows three of these lies with four real processes.
 *
 * <h2>What is checked</h2>
 *
 * <p>The test checks the promises of consensus with code of its own. It counts the signatures of each certificate,
 * remembers each signature ever made, and compares each state root with a replay from the genesis. When the faults
 * end, a valid batch must be final within six blocks. With several validators it must be final on all honest nodes
 * within 400 turns of 100 ms.
 *
 * <p>Promise C13 concerns the web tier and is not checked here. Neither are two faults that a node cannot detect
 * alone: a rollback of all its files at once, and a truncated journal after a power cut.
 *
 * <h2>Planted bugs</h2>
 *
 * <p>Planted bugs prove that the simulation can fail. Each one replaces a piece of text in a copy of the source, so
 * the product contains no switch that could turn a bug on. The simulation must find the bug within 1,000 seeds (2,000
 * with several validators) and name the promise that it breaks. {@code PlantedBug} and {@code CouncilBugs} list them.
 * If you change one of those source lines, update the list; the test names the text that it cannot find.
 *
 * <p>The lists leave out bugs that another check makes harmless. They also leave out three that no seed has detected:
 * a new leader proposes a block of its own besides the one it takes over; a vote from an earlier epoch stays binding
 * in the next; the unfinished blocks of an old epoch are kept.
 */
package com.jitrace.chain.simulation.council;
