/**
 * The pages on which a brand records what it knows of its market: deliveries, lost goods, testers and test purchases.
 *
 * <p>browser → <b>market pages</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.market;

import org.jspecify.annotations.NullMarked;
