/**
 * Takes every kind of file the same way: matches its columns, shows what each row would change, takes corrections, and records it at once or by a job.
 *
 * <p>file → table → <b>importing</b> → the importer of its kind
 */
@NullMarked
package com.jitrace.app.organisation.importing;

import org.jspecify.annotations.NullMarked;
