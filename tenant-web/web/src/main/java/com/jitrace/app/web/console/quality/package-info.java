/**
 * Pages for quality notices and recalls.
 *
 * <p>layout → <b>quality</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.quality;

import org.jspecify.annotations.NullMarked;
