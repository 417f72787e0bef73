/**
 * Stores the versions of a brand's own pack file, and its draft.
 *
 * <p>extension.editing → <b>extension.ruleset</b> → extension
 */
@NullMarked
package com.jitrace.app.extension.ruleset;

import org.jspecify.annotations.NullMarked;
