/**
 * Pages on which a brand describes its products and itself.
 *
 * <p>layout → <b>catalogue</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.catalogue;

import org.jspecify.annotations.NullMarked;
