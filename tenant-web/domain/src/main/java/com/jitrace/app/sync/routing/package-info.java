/**
 * Finds out whom each entry of a certified block concerns, once for all organisations, and keeps the answer in the control database.
 *
 * <p>chain gateway → <b>routing</b> → projection → readmodel
 */
@NullMarked
package com.jitrace.app.sync.routing;

import org.jspecify.annotations.NullMarked;
