/** Packs goods into numbered cases and pallets at the end of a production line.
 *
 * <p>page → <b>packing</b> → movement
 */
@NullMarked
package com.jitrace.app.goods.packing;

import org.jspecify.annotations.NullMarked;
