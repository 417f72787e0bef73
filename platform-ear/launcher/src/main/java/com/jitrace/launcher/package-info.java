/** Starts the whole platform on one machine, watches it and stops it in order.
 *
 * <p>settings → home → database → plugins → server → <b>running</b>
 *
 * <h2>WAR, EAR and the start</h2>
 *
 * <p>The build produces <strong>a WAR and an EAR</strong> from the same modules, because Payara Micro, which starts
 * with one command, cannot deploy an EAR. The launcher adds the packs of the plugin folder to the WAR at each start,
 * and {@code bin/jitrace ear} writes the EAR with them.
 *
 * <p>The launcher shortens Payara's start. Libraries without beans are on the server's class path, where
 * {@code ServerMain} keeps the scan away from them. {@code UnpackedPayara} leaves out the parts beyond Jakarta EE that
 * nothing uses, and {@code ClassDataArchive} lets the JVM map the classes of an earlier start.
 *
 * <p>A library with the scope {@code provided} in {@code tenant-web} must be added to both {@code micro} and
 * {@code ear}. {@code EarWriter} names those of {@code ear} too. These modules delete their exploded folders before
 * packaging, because a reproducible build gives all files the same timestamp, so the WAR plugin would keep stale ones.
 */
@NullMarked
package com.jitrace.launcher;

import org.jspecify.annotations.NullMarked;
