/**
 * Lets brands, and distributors below them, admit their own partners and end partnerships.
 *
 * <p>page, file or API → <b>tier</b> → outbox → chain
 */
@NullMarked
package com.jitrace.app.governance.tier;

import org.jspecify.annotations.NullMarked;
