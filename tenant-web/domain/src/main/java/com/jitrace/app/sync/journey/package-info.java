/**
 * Keeps the states and journeys that many items share in memory.
 *
 * <p>readmodel → <b>journey</b> → verdict
 */
@NullMarked
package com.jitrace.app.sync.journey;

import org.jspecify.annotations.NullMarked;
