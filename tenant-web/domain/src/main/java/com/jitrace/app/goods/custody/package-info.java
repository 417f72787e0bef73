/** Knows which goods an organisation holds and expects, its own pending steps included.
 *
 * <p>read model → <b>custody</b> → movement
 */
@NullMarked
package com.jitrace.app.goods.custody;

import org.jspecify.annotations.NullMarked;
