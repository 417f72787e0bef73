/** Handles part numbers: the manufacturer specifies them and allots codes, suppliers draw the codes, and both read the stored records of parts.
 *
 * <p>manufacturer's specification → supplier's codes and records → <b>part</b> → outbox → chain
 */
@NullMarked
package com.jitrace.app.supply.part;

import org.jspecify.annotations.NullMarked;
