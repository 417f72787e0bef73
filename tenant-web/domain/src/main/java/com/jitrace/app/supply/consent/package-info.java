/**
 * Keeps a maker's decisions on who may supply which of its products to which manufacturer, and voids supplies.
 *
 * <p>part, movement → <b>consent</b> → link
 */
@NullMarked
package com.jitrace.app.supply.consent;

import org.jspecify.annotations.NullMarked;
