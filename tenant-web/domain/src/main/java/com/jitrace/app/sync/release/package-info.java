/**
 * Reads from the read model when and in which lot items were released.
 *
 * <p>readmodel → <b>release</b> → electronic label, campaign, restore
 */
@NullMarked
package com.jitrace.app.sync.release;

import org.jspecify.annotations.NullMarked;
