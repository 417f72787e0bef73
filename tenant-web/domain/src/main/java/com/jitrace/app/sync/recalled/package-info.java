/**
 * Finds the items that the recalls in force cover.
 *
 * <p>read model → <b>recalled</b> → lists of goods, recall lists for tills, scans without the database
 */
@NullMarked
package com.jitrace.app.sync.recalled;

import org.jspecify.annotations.NullMarked;
