/** What consumers and owners call without sign-in: verdicts, ownership, certificates and reports.
 *
 * <p>client → security → <b>rest.consumer</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.consumer;

import org.jspecify.annotations.NullMarked;
