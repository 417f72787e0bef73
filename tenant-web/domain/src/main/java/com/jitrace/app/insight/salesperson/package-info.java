/** Shows a salesperson their own dealers, with figures, shipments and alerts, and nothing of any other dealer.
 *
 * <p>dealers' assignments, numbers, alerts → <b>salesperson</b> → page
 */
@NullMarked
package com.jitrace.app.insight.salesperson;

import org.jspecify.annotations.NullMarked;
