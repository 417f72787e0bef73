/**
 * Lets a supplier register parts with their measured values, one by one or from a file, and delivers the records with a shipment.
 *
 * <p>specification → part → <b>registration</b> → outbox → chain
 */
@NullMarked
package com.jitrace.app.supply.registration;

import org.jspecify.annotations.NullMarked;
