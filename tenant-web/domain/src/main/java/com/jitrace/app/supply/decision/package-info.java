/**
 * Decides from facts whether a scanned part or unit may come in, and gives the reasons; knows no database.
 *
 * <p>gate → <b>decision</b> → receiving
 */
@NullMarked
package com.jitrace.app.supply.decision;

import org.jspecify.annotations.NullMarked;
