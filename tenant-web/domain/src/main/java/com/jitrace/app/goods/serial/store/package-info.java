/** Keeps a brand's adopted serials encrypted, and finds their items.
 *
 * <p>adoption → <b>store</b> → code
 */
@NullMarked
package com.jitrace.app.goods.serial.store;

import org.jspecify.annotations.NullMarked;
