/**
 * Manages the key that a brand keeps itself, and takes its signatures for code orders and authorisations.
 * <p>decision → outbox → <b>ownkey</b> → chain
 */
@NullMarked
package com.jitrace.app.governance.ownkey;

import org.jspecify.annotations.NullMarked;
