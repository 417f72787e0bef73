/** Quality notices about faulty goods: a supplier or manufacturer writes them, the manufacturers concerned receive them, hold the goods back and
 * recall what contains them. A manufacturer follows a complaint up to its suppliers' answers and an 8D report.
 *
 * <p>supplier's notice → <b>quality</b> → holds of receiving, recalls, claims, closing
 */
@NullMarked
package com.jitrace.app.supply.quality;

import org.jspecify.annotations.NullMarked;
