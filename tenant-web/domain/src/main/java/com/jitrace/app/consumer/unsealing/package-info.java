/**
 * Stores when and where items were opened; pages say "opened", but an opening is that of a commitment.
 *
 * <p>hidden code → <b>unsealing</b> → verdict, alert, monthly report
 */
@NullMarked
package com.jitrace.app.consumer.unsealing;

import org.jspecify.annotations.NullMarked;
