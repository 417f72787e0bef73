/**
 * Inserts many similar rows with little work for the driver and the database.
 *
 * <p>readmodel → <b>bulkinsert</b> → database
 */
@NullMarked
package com.jitrace.app.sync.bulkinsert;

import org.jspecify.annotations.NullMarked;
