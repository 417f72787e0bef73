/**
 * The one form in which each door says what happened to goods.
 *
 * <p>command, file, EPCIS, route → <b>step</b> → movement
 */
@NullMarked
package com.jitrace.app.goods.movement.step;

import org.jspecify.annotations.NullMarked;
