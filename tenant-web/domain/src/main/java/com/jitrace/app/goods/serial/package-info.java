/** Serial numbers that JiTrace did not make, as they are printed.
 *
 * <p>label → <b>serial</b> → code
 */
@NullMarked
package com.jitrace.app.goods.serial;

import org.jspecify.annotations.NullMarked;
