/**
 * Registers parts with their measured values, one by one or from a sheet, and delivers the records with a shipment. One reader and one writer serve
 * all sheets; that of a supplier without an account also gets its codes here.
 *
 * <p>specification → part → <b>registration</b> → outbox → chain
 */
@NullMarked
package com.jitrace.app.supply.registration;

import org.jspecify.annotations.NullMarked;
