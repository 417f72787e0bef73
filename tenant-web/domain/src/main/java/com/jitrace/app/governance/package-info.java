/** Admits organisations, licenses brands and authorises partners; operators sign the statements for it.
 *
 * <p>operator's page → <b>governance</b> → outbox → chain
 *
 * <h2>Applications</h2>
 *
 * <p>The token's file is fetched only from public addresses, with a checked TLS certificate, with redirects only
 * between the domain and its www name, and up to 16 KB and 4 s. The public form compares a name only with admitted
 * brands, so that it reveals no partner; only an operator's proposal reserves the name. When 2,000 applications are
 * open, a new one replaces the oldest unvalidated one from the network that has sent the most. A demo on a loopback
 * address also accepts {@code domain,token} lines in {@code domain-proofs.csv} in the data folder.
 */
@NullMarked
package com.jitrace.app.governance;

import org.jspecify.annotations.NullMarked;
