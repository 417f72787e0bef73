/** Knows cases and pallets by the SSCC on their labels.
 *
 * <p>packing → <b>unit</b> → selection
 */
@NullMarked
package com.jitrace.app.goods.unit;

import org.jspecify.annotations.NullMarked;
