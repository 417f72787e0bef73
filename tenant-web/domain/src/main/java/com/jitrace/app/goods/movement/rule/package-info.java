/** The rules for movements that no other package has the facts for.
 *
 * <p>movement → <b>rule</b> → refusal
 */
@NullMarked
package com.jitrace.app.goods.movement.rule;

import org.jspecify.annotations.NullMarked;
