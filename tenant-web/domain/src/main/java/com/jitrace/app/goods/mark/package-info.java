/**
 * Keeps what a brand says about its goods off the chain: that they are lost, stolen or testers.
 *
 * <p>page or REST → <b>mark</b> → movements, tills' lists, verdicts and alerts
 */
@NullMarked
package com.jitrace.app.goods.mark;

import org.jspecify.annotations.NullMarked;
