/**
 * Tells programs what a file would change, without storing anything.
 *
 * <p>request → <b>dryrun</b> → importing
 */
@NullMarked
package com.jitrace.app.web.rest.dryrun;

import org.jspecify.annotations.NullMarked;
