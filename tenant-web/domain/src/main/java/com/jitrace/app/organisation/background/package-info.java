/**
 * Describes work that runs outside requests; the start of the application provides the threads.
 *
 * <p>use case, loop → <b>background</b> → threads of the server
 */
@NullMarked
package com.jitrace.app.organisation.background;

import org.jspecify.annotations.NullMarked;
