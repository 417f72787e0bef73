/** The command line of chain.jar: verify a chain from its genesis, run a node without the application, create and change networks.
 *
 * <p>terminal → <b>cli</b> → block → checkpoint
 *
 * <h2>An ahead-of-time cache</h2>
 *
 * <p>With JDK 25, an ahead-of-time cache lets a node reuse the classes and profiles of an earlier run. Run it once
 * under normal load with {@code -XX:AOTCacheOutput=node.aot}, stop it, and then always start it with
 * {@code -XX:AOTCache=node.aot}. Recreate the cache for each new {@code chain.jar} or JDK; Java warns about a stale
 * one and ignores it.
 *
 * <h2>extent</h2>
 *
 * <pre>
 * java -jar chain.jar extent &lt;home&gt; &lt;height&gt;
 * </pre>
 *
 * <p>{@code backup} uses {@code extent} to copy the chain of a running node. It prints which files hold the blocks up
 * to that height, and how many bytes of each. It also prints a watermark that prevents the copy from voting until
 * {@code renew} has run.
 *
 * <h2>since</h2>
 *
 * <pre>
 * java -jar chain.jar since &lt;height&gt; &lt;url or folder&gt; &lt;url or folder of a newer copy&gt;
 * </pre>
 *
 * <p>{@code since} verifies the newer copy and prints its entries after a block that both copies share. Each line is
 * JSON with {@code author}, {@code type}, {@code count} and {@code time}. Recalls, lifted recalls, revocations, issued
 * and cancelled codes, thefts and vetoes each get a line with their {@code body}. Other entries are only counted. If
 * the command refuses, it prints the reason and exits with code 1. To read a closed chain by URL, set
 * {@code JITRACE_CHAIN_TOKENS} to {@code <url>=<token>}.
 *
 * <p>A restore uses {@code adopt}, which takes the same arguments and also appends the later blocks to the first copy,
 * a stopped node's data folder. Its first line is {@code adopted up to <height>} or {@code not adopted: <reason>}. Run
 * {@code renew} afterwards.
 */
@NullMarked
package com.jitrace.chain.cli;

import org.jspecify.annotations.NullMarked;
