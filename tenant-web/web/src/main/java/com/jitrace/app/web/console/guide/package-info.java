/**
 * The guided start, from a brand's first product to a scanned label.
 *
 * <p>sign-in → <b>guide</b> → overview
 */
@NullMarked
package com.jitrace.app.web.console.guide;

import org.jspecify.annotations.NullMarked;
