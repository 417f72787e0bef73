/** Completes the OpenAPI description while SmallRye makes it; runs in the build and is not packed into the WAR.
 *
 * <p>resources and records → SmallRye → <b>description</b> → openapi.json
 */
@NullMarked
package com.jitrace.app.web.rest.description;

import org.jspecify.annotations.NullMarked;
