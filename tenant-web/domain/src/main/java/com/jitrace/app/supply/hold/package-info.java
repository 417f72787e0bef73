/**
 * Stores which parts must not be used, and finds the held and recalled ones among runs of items.
 *
 * <p>receiving, quality → <b>hold</b> → assembly
 */
@NullMarked
package com.jitrace.app.supply.hold;

import org.jspecify.annotations.NullMarked;
