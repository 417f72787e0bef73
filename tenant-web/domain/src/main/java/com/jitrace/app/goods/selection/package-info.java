/** Finds the items and units that a user names, and divides them by brand.
 *
 * <p>page, API or file → <b>selection</b> → movement
 */
@NullMarked
package com.jitrace.app.goods.selection;

import org.jspecify.annotations.NullMarked;
