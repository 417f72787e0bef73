/**
 * The receiving gates of a factory, with the part numbers that they expect and their sampling plans.
 *
 * <p><b>gate</b> → decision → receiving
 */
@NullMarked
package com.jitrace.app.supply.gate;

import org.jspecify.annotations.NullMarked;
