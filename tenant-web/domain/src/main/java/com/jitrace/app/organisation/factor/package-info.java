/**
 * Second factors: passkeys, authenticator apps and recovery codes, and what a session may do before one is shown.
 *
 * <p>account → <b>factor</b> → security filter
 */
@NullMarked
package com.jitrace.app.organisation.factor;

import org.jspecify.annotations.NullMarked;
