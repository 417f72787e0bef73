/** What a REST method demands of a request: roles, the scope of a key, and a limit for the body.
 *
 * <p>client → security → <b>security.operation</b> → rest
 */
@NullMarked
package com.jitrace.app.web.security.operation;

import org.jspecify.annotations.NullMarked;
