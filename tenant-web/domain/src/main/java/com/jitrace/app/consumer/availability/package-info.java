/** Answers scans through faults: from the chain while the database fails, and with what a restore has lost. */
@NullMarked
package com.jitrace.app.consumer.availability;

import org.jspecify.annotations.NullMarked;
