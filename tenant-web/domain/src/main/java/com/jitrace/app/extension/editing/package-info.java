/**
 * Changes a brand's own fields, steps and rules, and publishes them on the chain.
 *
 * <p>form · file → <b>extension.editing</b> → extension.ruleset
 */
@NullMarked
package com.jitrace.app.extension.editing;

import org.jspecify.annotations.NullMarked;
