/** Runs the application on Payara Micro: a fresh copy for every start, readiness, a class archive for quicker starts.
 *
 * <p>settings → home → database → validators → plugins → <b>server</b>
 *
 * <h2>The JVM</h2>
 *
 * <p>Half of a start's processor time is the JVM's compiler. {@code -XX:TieredStopAtLevel=1} saves that, and costs
 * speed under load. The AOT cache of JDK 25 is not used, because its training run takes a minute and saves only a few
 * seconds. On one or two processors the JDK's common pool has one thread, and {@code CompletableFuture} then starts a
 * thread for each step, so the launcher gives it two.
 */
@NullMarked
package com.jitrace.launcher.server;

import org.jspecify.annotations.NullMarked;
