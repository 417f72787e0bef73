/**
 * The pages for an organisation's sites, and the till of a shop.
 *
 * <p>browser → <b>site</b> → sites, movements
 */
@NullMarked
package com.jitrace.app.web.console.site;

import org.jspecify.annotations.NullMarked;
