/**
 * Gives a use case its signed-in user, the time and its transactions.
 *
 * <p>use case → <b>unitofwork</b> → tenancy → database
 */
@NullMarked
package com.jitrace.app.organisation.unitofwork;

import org.jspecify.annotations.NullMarked;
