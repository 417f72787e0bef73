/**
 * Serves the chain's public addresses below {@code /chain}.
 *
 * <p>security → <b>chain</b> → the node's gateway
 */
@NullMarked
package com.jitrace.app.web.chain;

import org.jspecify.annotations.NullMarked;
