/**
 * Remembers where runs of items begin, so that those of scattered items are found without a search for each.
 *
 * <p><b>runstart</b> → readmodel
 */
@NullMarked
package com.jitrace.app.sync.runstart;

import org.jspecify.annotations.NullMarked;
