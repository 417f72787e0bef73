/**
 * Reads from the read model when items were released, for labels and scan rates.
 *
 * <p>readmodel → <b>release</b> → electronic label, campaign
 */
@NullMarked
package com.jitrace.app.sync.release;

import org.jspecify.annotations.NullMarked;
