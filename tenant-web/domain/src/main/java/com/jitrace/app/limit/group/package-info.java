/**
 * Lets requests that come at the same time share their work; knows nothing of JiTrace.
 *
 * <p>use case → <b>group</b> → work for all of them
 */
@NullMarked
package com.jitrace.app.limit.group;

import org.jspecify.annotations.NullMarked;
