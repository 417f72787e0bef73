/** Partners, their authorisations, and what suppliers pass on.
 *
 * <p>client → security → <b>rest.partner</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.partner;

import org.jspecify.annotations.NullMarked;
