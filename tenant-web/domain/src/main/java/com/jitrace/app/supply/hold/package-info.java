/**
 * Stores which goods are held back and which stopped ones were sold, and answers which items are stopped and which parts must not be used.
 *
 * <p>receiving, quality → <b>hold</b> → movements, assembly, verdicts, tills
 */
@NullMarked
package com.jitrace.app.supply.hold;

import org.jspecify.annotations.NullMarked;
