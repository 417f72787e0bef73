/**
 * Finds a client's address behind proxies, and limits how often an address may try something.
 *
 * <p>client → <b>address</b> → security → page | REST
 */
@NullMarked
package com.jitrace.app.web.security.address;

import org.jspecify.annotations.NullMarked;
