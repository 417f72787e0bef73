/**
 * Remembers which of a brand's items a manufacturer has taken over, and which unprinted items stand in for them there.
 *
 * <p>link → <b>supplied</b> → quality, verification
 */
@NullMarked
package com.jitrace.app.goods.supplied;

import org.jspecify.annotations.NullMarked;
