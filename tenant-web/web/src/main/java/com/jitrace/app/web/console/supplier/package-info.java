/**
 * Pages on which a supplier draws codes, registers and ships parts, and answers its manufacturers.
 *
 * <p>layout → <b>supplier</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.supplier;

import org.jspecify.annotations.NullMarked;
