/**
 * The console's page for a brand's own key; the key itself stays in the browser.
 * <p>security filter → <b>ownkey</b> → use cases
 */
@NullMarked
package com.jitrace.app.web.console.ownkey;

import org.jspecify.annotations.NullMarked;
