/** Built-in rules for movements: gates, authorisations, the version of the rules, and unfinished, stopped, withdrawn and owned goods.
 *
 * <p>movement → <b>rule</b> → refusal
 */
@NullMarked
package com.jitrace.app.goods.movement.rule;

import org.jspecify.annotations.NullMarked;
