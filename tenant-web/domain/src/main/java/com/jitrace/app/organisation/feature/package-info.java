/**
 * Tells which features an organisation has used, so that the console offers only those.
 *
 * <p>tables → <b>feature</b> → menu
 */
@NullMarked
package com.jitrace.app.organisation.feature;

import org.jspecify.annotations.NullMarked;
