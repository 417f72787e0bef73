/** Completes the OpenAPI description while SmallRye makes it; runs in the build and is not packed into the WAR.
 *
 * <p>resources and records → SmallRye → <b>description</b> → openapi.json
 *
 * <p>REST request and response bodies are Java records. {@code RequestBodyBinder} validates and binds them,
 * {@code JsonResponseFilter} writes them, and the build generates the OpenAPI description from them with SmallRye and
 * {@code OpenApiFilter}. The exception is the JSON of owners' items: the domain module writes it,
 * because pages and certificates use it too. A test checks that it matches its records.
 */
@NullMarked
package com.jitrace.app.web.rest.description;

import org.jspecify.annotations.NullMarked;
