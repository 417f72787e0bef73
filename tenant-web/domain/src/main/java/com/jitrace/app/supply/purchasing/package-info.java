/** Orders parts from suppliers, follows deliveries and returns, and sums up how each supplier does.
 *
 * <p>part → receiving → <b>purchasing</b> → pages of both sides */
@NullMarked
package com.jitrace.app.supply.purchasing;

import org.jspecify.annotations.NullMarked;
