/** Built-in rules for movements: gates, authorisations, the version of the rules, and unfinished, recalled, expired, withdrawn and owned goods.
 *
 * <p>movement → <b>rule</b> → refusal
 */
@NullMarked
package com.jitrace.app.goods.movement.rule;

import org.jspecify.annotations.NullMarked;
