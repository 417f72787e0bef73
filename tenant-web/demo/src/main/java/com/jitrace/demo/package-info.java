/** Creates a demo brand, distributor and operator through the normal use cases, and serves the tour.
 * The application does not name these classes: it finds the seeder as a background worker.
 *
 * <p>start → <b>demo</b> → use cases
 */
@NullMarked
package com.jitrace.demo;

import org.jspecify.annotations.NullMarked;
