/**
 * Carries out a shipment to a manufacturer that takes the goods under their maker's codes.
 *
 * <p>movement → <b>link</b> → part, registration → receiving
 */
@NullMarked
package com.jitrace.app.supply.link;

import org.jspecify.annotations.NullMarked;
