/**
 * Lets an organisation take everything that is its own along, and end.
 *
 * <p>organisation → goods → supply → <b>leaving</b> → web
 */
@NullMarked
package com.jitrace.app.leaving;

import org.jspecify.annotations.NullMarked;
