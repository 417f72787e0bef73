/** Checks and records that goods are released, packed, shipped, received, sold or returned, and corrects such records.
 *
 * <p>page, API or file → <b>movement</b> → recording → outbox
 */
@NullMarked
package com.jitrace.app.goods.movement;

import org.jspecify.annotations.NullMarked;
