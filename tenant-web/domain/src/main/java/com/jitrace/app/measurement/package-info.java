/** Reads measured values with their units, alike for steps, part records, gates, specifications and rules.
 *
 * <p>cell, form or request → <b>measurement</b> → value in the unit of its field
 */
@NullMarked
package com.jitrace.app.measurement;

import org.jspecify.annotations.NullMarked;
