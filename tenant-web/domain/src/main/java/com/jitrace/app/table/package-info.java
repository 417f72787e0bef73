/** Reads workbooks as rows of texts; knows nothing of JiTrace.
 *
 * <p>file → <b>table</b> → import
 */
@NullMarked
package com.jitrace.app.table;

import org.jspecify.annotations.NullMarked;
