/**
 * Predicts the state of items and units from the read model and the organisation's own steps that are not final yet.
 *
 * <p>read model, outbox → <b>expected</b> → selection, custody, movement
 */
@NullMarked
package com.jitrace.app.goods.expected;

import org.jspecify.annotations.NullMarked;
