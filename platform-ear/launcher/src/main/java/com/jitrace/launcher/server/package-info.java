/** Runs the application on Payara Micro: a fresh copy for every start, readiness, a class archive for quicker starts.
 *
 * <p>settings → home → database → validators → plugins → <b>server</b>
 *
 * <h2>The JVM</h2>
 *
 * <p>Half of a start's processor time is the JVM's compiler. {@code -XX:TieredStopAtLevel=1} saves that, and costs
 * speed under load. On one or two processors the JDK's common pool has one thread, and {@code CompletableFuture} then
 * starts a thread for each step, so the launcher gives it two.
 *
 * <p>The ahead-of-time cache of JDK 25 makes a start and its first scans faster, but is not used, because it must be
 * trained on the installed JDK with real scans. A training server starts half again as slowly, and needs up to half a
 * minute to write its recording, which would lengthen a stop. Linking the classes of our archive ahead of time
 * ({@code -XX:+AOTClassLinking}) needs no training and gains nothing, and neither does a higher priority for the compiler.
 * Less inlining makes neither a start nor its first scans faster.
 *
 * <p>Our own classes stay inside the application, where Payara looks for beans. The class archive covers them there
 * too, and only the unused cache would gain from having them on the class path. Weld takes a quarter of the main
 * thread's time, so even half as many beans would shorten a start by only an eighth.
 */
@NullMarked
package com.jitrace.launcher.server;

import org.jspecify.annotations.NullMarked;
