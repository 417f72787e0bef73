/**
 * REST resources for an organisation's sites, transfers between them, and the till of a shop.
 *
 * <p>program → <b>site</b> → sites, movements
 */
@NullMarked
package com.jitrace.app.web.rest.site;

import org.jspecify.annotations.NullMarked;
