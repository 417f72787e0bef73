/**
 * Gives buyers a reason to scan: one voucher from the brand's list for each hidden code.
 *
 * <p>verification, ownership → <b>campaign</b> → page, event
 */
@NullMarked
package com.jitrace.app.consumer.campaign;

import org.jspecify.annotations.NullMarked;
