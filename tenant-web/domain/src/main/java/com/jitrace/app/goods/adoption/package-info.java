/** Binds serials that others made to new codes of the brand, and commits them to the chain.
 *
 * <p>list of serials → <b>adoption</b> → code → chain
 */
@NullMarked
package com.jitrace.app.goods.adoption;

import org.jspecify.annotations.NullMarked;
