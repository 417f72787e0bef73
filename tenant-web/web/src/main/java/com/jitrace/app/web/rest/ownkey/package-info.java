/**
 * REST resources for a brand's own key and for what waits for its signature.
 * <p>security filter → <b>ownkey</b> → use cases
 */
@NullMarked
package com.jitrace.app.web.rest.ownkey;

import org.jspecify.annotations.NullMarked;
