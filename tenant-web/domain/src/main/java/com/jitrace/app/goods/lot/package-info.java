/** Names a brand's production lots: a random id for the chain, the printed label and the days for the brand.
 *
 * <p>release → <b>lot</b> → outbox
 */
@NullMarked
package com.jitrace.app.goods.lot;

import org.jspecify.annotations.NullMarked;
