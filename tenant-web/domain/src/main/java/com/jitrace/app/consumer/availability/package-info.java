/**
 * Answers scans through faults: from the chain while the database fails, and with what a restore has lost.
 *
 * <p>verification → <b>availability</b> → public page
 */
@NullMarked
package com.jitrace.app.consumer.availability;

import org.jspecify.annotations.NullMarked;
