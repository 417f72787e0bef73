/**
 * The page of transports, with their maps and forms.
 *
 * <p>browser → <b>pages of transports</b> → use cases
 */
@NullMarked
package com.jitrace.app.web.console.transport;

import org.jspecify.annotations.NullMarked;
