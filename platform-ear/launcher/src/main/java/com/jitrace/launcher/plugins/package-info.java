/** Decides which shipped packs and which jars of the plugin folder are added to the application, and reports why others are not; never runs their code.
 *
 * <p>settings → home → database → validators → <b>plugins</b> → server
 *
 * <h2>A broken pack</h2>
 *
 * <p>One broken pack could leave a server that reports ready but returns 404. The launcher therefore inspects each jar
 * without running it, and starts a copy of the application with those that pass. If deployment still fails, it retries
 * once without the packs named in the log. If the log names none, it leaves out the whole plugin folder.
 */
@NullMarked
package com.jitrace.launcher.plugins;

import org.jspecify.annotations.NullMarked;
