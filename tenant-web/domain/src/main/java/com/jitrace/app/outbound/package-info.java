/**
 * Guards the connections to addresses that users have named, so that they cannot reach the platform's own network.
 *
 * <p>webhooks, routes, domain validation, sign-on → <b>outbound</b> → other servers
 */
@NullMarked
package com.jitrace.app.outbound;

import org.jspecify.annotations.NullMarked;
