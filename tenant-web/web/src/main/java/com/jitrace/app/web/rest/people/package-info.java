/** An organisation's people, their invitations and API keys.
 *
 * <p>client → security → <b>rest.people</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.people;

import org.jspecify.annotations.NullMarked;
