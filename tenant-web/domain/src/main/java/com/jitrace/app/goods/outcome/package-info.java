/** Says what became of a step with goods: recorded, or refused with reasons.
 *
 * <p>movement → <b>outcome</b> → page or API
 */
@NullMarked
package com.jitrace.app.goods.outcome;

import org.jspecify.annotations.NullMarked;
