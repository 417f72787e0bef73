/** Reads a file of movements, shows its faults row by row, and records it once.
 *
 * <p>file → <b>fileimport</b> → movement
 */
@NullMarked
package com.jitrace.app.goods.fileimport;

import org.jspecify.annotations.NullMarked;
