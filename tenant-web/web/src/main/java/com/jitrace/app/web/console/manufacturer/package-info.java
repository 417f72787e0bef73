/**
 * Pages on which a manufacturer specifies, orders and assembles parts, and rates its suppliers.
 *
 * <p>layout → <b>manufacturer</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.manufacturer;

import org.jspecify.annotations.NullMarked;
