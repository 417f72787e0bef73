/** Compares a module's floor plan with its packages, sets the size of large tests, and makes the worst files for readers; knows nothing of
 * what the code does.
 *
 * <p><b>rules</b> ← the test of every module
 */
@NullMarked
package com.jitrace.rules;

import org.jspecify.annotations.NullMarked;
