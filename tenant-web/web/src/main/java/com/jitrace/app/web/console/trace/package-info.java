/**
 * Pages that show one item, what it is built from and where it is built in.
 *
 * <p>layout → <b>trace</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.trace;

import org.jspecify.annotations.NullMarked;
