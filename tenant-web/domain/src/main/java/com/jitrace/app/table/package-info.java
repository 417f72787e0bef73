/** Reads text files and workbooks as tables of texts, however they were saved; knows nothing of JiTrace.
 *
 * <p>file → <b>table</b> → import
 */
@NullMarked
package com.jitrace.app.table;

import org.jspecify.annotations.NullMarked;
