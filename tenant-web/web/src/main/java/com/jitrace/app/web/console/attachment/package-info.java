/**
 * The console's page for files on items, lots and heats.
 *
 * <p>browser → <b>page</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.attachment;

import org.jspecify.annotations.NullMarked;
