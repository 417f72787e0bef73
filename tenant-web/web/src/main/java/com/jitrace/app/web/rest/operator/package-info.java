/** What the platform's operators do: applications, proposals, licences.
 *
 * <p>client → security → <b>rest.operator</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.operator;

import org.jspecify.annotations.NullMarked;
