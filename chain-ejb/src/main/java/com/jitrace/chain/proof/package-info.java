/**
 * Checks what a stranger holds against the hash of a genesis: an answer, a passport or the tiles of a log.
 *
 * <p>checkpoint → <b>proof</b> → cli
 */
@NullMarked
package com.jitrace.chain.proof;

import org.jspecify.annotations.NullMarked;
